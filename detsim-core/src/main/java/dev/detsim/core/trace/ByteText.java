package dev.detsim.core.trace;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Shows the bytes of a message or a file in a report. */
public final class ByteText {
    /** Maximum number of bytes that are shown. */
    public static final int SHOWN = 80;

    private static final Pattern BINARY = Pattern.compile("[\\p{Cntrl}&&[^\\r\\n\\t]]|\uFFFD(?!$)");
    /** A word after which a credential may follow. */
    private static final Pattern SECRET = Pattern.compile(
            "\\b(AUTH|PASS|LOGIN)\\b|(?i:passw\\w*|passcode|\"pass\"|secret|[_\"]token|api.?key|authorization|cookie)");

    private ByteText() {
    }

    /** Returns the first bytes as one line in quotes, without what may be a credential; empty unless they are UTF-8 text. */
    public static Optional<String> quoted(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, Math.min(length, SHOWN), StandardCharsets.UTF_8);
        if (text.isEmpty() || BINARY.matcher(text).find() || (length < SHOWN && text.endsWith("\uFFFD"))) {
            return Optional.empty();
        }
        int end = SECRET.matcher(text).results().findFirst().map(MatchResult::end).orElse(text.length());
        return Optional.of('"' + text.substring(0, end).replace("\r", "\\r").replace("\n", "\\n").replace("\t", "\\t")
                + (end < text.length() || length > SHOWN ? "\"..." : "\""));
    }
}
