package dev.detsim.core.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An immutable set of secrets, which finds them in a text: as they are, escaped, encoded, or cut off. */
final class KnownValues {
    /** Maximum number of values. A sweep can generate one for each seed; then the first and the latest ones stay. */
    private static final int MOST_VALUES = 512;
    /** Minimum number of characters by which the beginning or the end of a value is recognized. */
    private static final int SHORTEST_PART = 4;
    /** The same if no ellipsis follows, as in the difference that an assertion shows. A longer value needs up to twice as many. */
    private static final int SHORTEST_MAJOR_PART = 8;
    /** A shorter value of only letters or only digits can be a part of a name or a number. */
    private static final int SHORTEST_INSIDE_WORD = 12;
    private static final List<String> ELLIPSES = List.of("…", " …", "...", "\"...", "\" …");

    private final List<String> values;
    private volatile @Nullable Index index;

    /** All forms of the values, and the same by the hash of their first characters. The map is never iterated. */
    private record Index(List<String> forms, Map<Integer, List<String>> byStart, BitSet starts) {
    }

    KnownValues(List<String> values) {
        this.values = values;
    }

    List<String> values() {
        return values;
    }

    KnownValues with(String value) {
        if (values.contains(value)) {
            return this;
        }
        var more = new ArrayList<>(values);
        more.add(value);
        if (more.size() > MOST_VALUES) {
            more.remove(MOST_VALUES / 2);
        }
        return new KnownValues(List.copyOf(more));
    }

    /** Marks the characters that belong to a value. If the text {@code continues}, it may end with the beginning of one. */
    void find(String text, boolean continues, BitSet hidden) {
        if (values.isEmpty()) {
            return;
        }
        Index all = index();
        for (int at = 0; at + SHORTEST_PART <= text.length(); at++) {
            int start = hashAt(text, at);
            if (all.starts.get(start)) {
                for (String form : all.byStart.getOrDefault(start, List.of())) {
                    hidden.set(at, at + matchedLength(text, at, form, continues));
                }
            }
        }
        for (int cut = text.indexOf("… "); cut >= 0; cut = text.indexOf("… ", cut + 1)) {
            int at = cut + (text.startsWith("… \"", cut) ? 3 : 2);
            all.forms.forEach(form -> hidden.set(at, at + endLength(text, at, form)));
        }
    }

    private static int matchedLength(String text, int at, String form, boolean continues) {
        int length = 0;
        while (length < form.length() && at + length < text.length()
                && text.charAt(at + length) == form.charAt(length)) {
            length++;
        }
        int end = at + length;
        boolean isWord = form.length() < SHORTEST_INSIDE_WORD && !ValueShape.isMixed(form);
        if (length == form.length()) {
            return isWord && (isJoined(text, at - 1, -1) || isJoined(text, end, 1)) ? 0 : length;
        }
        boolean isCut =
                (continues && end == text.length()) || ELLIPSES.stream().anyMatch(cut -> text.startsWith(cut, end));
        int most = Math.max(SHORTEST_MAJOR_PART, Math.min(2 * SHORTEST_MAJOR_PART, 2 * form.length() / 3));
        return length >= (isCut ? SHORTEST_PART : most) && (isCut || !isWord) ? length : 0;
    }

    /** Returns whether the neighbor of a word makes it a part of a longer word or of a qualified name. An escape such as {@code \n} does not. */
    private static boolean isJoined(String text, int neighbor, int direction) {
        int at = text.startsWith(".", neighbor) ? neighbor + direction : neighbor;
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at))
                && !text.startsWith("\\", at - 1);
    }

    /** Returns the length of the longest end of a form that a text has at a position. */
    private static int endLength(String text, int at, String form) {
        return IntStream.iterate(form.length() - 1, length -> length >= SHORTEST_PART, length -> length - 1)
                .filter(length -> text.regionMatches(at, form, form.length() - length, length)).findFirst().orElse(0);
    }

    private Index index() {
        Index known = index;
        if (known == null) {
            known = new Index(values.stream().flatMap(KnownValues::forms).filter(form -> form.length() >= SHORTEST_PART)
                    .distinct().toList(), new HashMap<>(), new BitSet());
            for (String form : known.forms) {
                known.byStart.computeIfAbsent(hashAt(form, 0), start -> new ArrayList<>()).add(form);
                known.starts.set(hashAt(form, 0));
            }
            index = known;
        }
        return known;
    }

    private static int hashAt(String text, int at) {
        int hash = 0;
        for (int i = at; i < at + SHORTEST_PART; i++) {
            hash = 31 * hash + text.charAt(i);
        }
        return hash & 0xffff;
    }

    private static Stream<String> forms(String value) {
        String url = URLEncoder.encode(value, UTF_8);
        String escaped = value.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r");
        var plain =
                Stream.of(value, url, url.replace("+", "%20"), decoded(value), escaped, escaped.replace("\"", "\\\""),
                        value.replace("'", "''"), value.replaceAll("\\s+", " "),
                        value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"),
                        HexFormat.of().formatHex(value.getBytes(UTF_8)));
        return Stream.concat(plain, Stream.of(0, 1, 2).map(shift -> base64(value, shift))
                .flatMap(text -> Stream.of(text, text.replace('+', '-').replace('/', '_'))));
    }

    /** A password inside a URL is encoded there, and the program uses it decoded. */
    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value, UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return value;
        }
    }

    /** Returns the characters that depend only on a value, if {@code shift} other bytes of a group of three come before it. */
    private static String base64(String value, int shift) {
        byte[] bytes = (" ".repeat(shift) + value).getBytes(UTF_8);
        return Base64.getEncoder().encodeToString(bytes).substring((4 * shift + 2) / 3, 4 * bytes.length / 3);
    }
}
