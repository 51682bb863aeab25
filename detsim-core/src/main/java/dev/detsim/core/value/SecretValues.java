package dev.detsim.core.value;

import dev.detsim.core.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The secrets among the values of one run. Each gets a number, as in {@code ***#2}, so that a report still shows which read has seen which write.
 * To be used in real mode.
 */
final class SecretValues {
    /** Maximum number of secrets that are remembered. */
    private static final int MOST = 256;
    /** Maximum number of characters of a text that are examined. */
    private static final int LONGEST = 4096;
    /** The same for an array, which is examined at each access to an element. */
    private static final int LONGEST_ARRAY = 256;

    private final Map<String, Integer> numbers = new HashMap<>(); // never iterated
    /** The values that are masked under any name, because they were seen under that of a secret. */
    private final Set<String> seen = new TreeSet<>();

    /** Returns a key if it is a name that makes a value a secret, and else the label of what holds both. */
    static String label(@Nullable Object value, @Nullable Object key, String outer) {
        String content = content(value);
        return key instanceof String name && Secrets.isSecret(name, content == null ? "a container" : content) ? name
                : outer;
    }

    void see(@Nullable Object value, String label) {
        String content = content(value);
        if (content != null && seen.size() < MOST && Secrets.isSecretAnywhere(label, content)) {
            seen.add(content);
        }
    }

    /** A text can show its other parts, but an array is shown element by element, where no secret would be recognized. */
    boolean isSecret(Object value, String label) {
        see(value, label);
        String content = content(value);
        return content != null && (seen.contains(content) || Secrets.isSecret(label, content)
                || (value.getClass().isArray() && !maskInside(content).equals(content)));
    }

    /** Returns the text that stands for a value of which {@link #isSecret} is true. */
    String mask(Object value) {
        String content = String.valueOf(content(value));
        if (numbers.size() < MOST) {
            numbers.putIfAbsent(content, numbers.size() + 1);
        }
        return Secrets.MASK + (numbers.containsKey(content) ? "#" + numbers.get(content) : "");
    }

    /** Returns the beginning of a text, without the secrets in it. */
    String maskInside(String text) {
        String masked = text.substring(0, Math.min(text.length(), LONGEST));
        for (String secret : seen) {
            masked = masked.replace(secret, Secrets.MASK);
        }
        return Secrets.mask(masked);
    }

    /** Returns the text of a value that can be a secret itself, or null. */
    private static @Nullable String content(@Nullable Object value) {
        return switch (value) {
            case String text -> text.substring(0, Math.min(text.length(), LONGEST));
            case char[] letters -> new String(letters, 0, Math.min(letters.length, LONGEST_ARRAY));
            case byte[] bytes -> new String(bytes, 0, Math.min(bytes.length, LONGEST_ARRAY), StandardCharsets.UTF_8);
            case Number number when number.getClass().getClassLoader() == null -> number.toString();
            case Object id when id.getClass().getName().equals("java.util.UUID") -> id.toString();
            case null, default -> null;
        };
    }
}
