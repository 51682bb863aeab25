package dev.detsim.core.trace;

import dev.detsim.core.secret.Secrets;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Shows the bytes of a message or a file in a report. */
public final class ByteText {
    /** Maximum number of bytes that are shown. */
    public static final int SHOWN = 80;

    /** Number of bytes on each side of the shown ones that help to recognize a secret. */
    public static final int CONTEXT = 400;
    private static final Pattern BINARY = Pattern.compile("[\\p{Cntrl}&&[^\\r\\n\\t]]|\uFFFD(?!$)");

    private ByteText() {
    }

    /**
     * Returns the first bytes as one line in quotes, without secrets; empty unless they are UTF-8 text.
     *
     * @param offset the start of the bytes to show; the rest of the array surrounds them in their message or file
     */
    public static Optional<String> quoted(byte[] bytes, int offset, int length) {
        String text = new String(bytes, offset, Math.min(length, SHOWN), StandardCharsets.UTF_8);
        if (text.isEmpty() || BINARY.matcher(text).find() || (length < SHOWN && text.endsWith("\uFFFD"))) {
            return Optional.empty();
        }
        int start = Math.max(0, offset - CONTEXT);
        String before = new String(bytes, start, offset - start, StandardCharsets.UTF_8);
        String all = before
                + new String(bytes, offset, Math.min(bytes.length - offset, SHOWN + CONTEXT), StandardCharsets.UTF_8);
        String masked = Secrets.maskRaw(all, before.length(), before.length() + text.length());
        return Optional.of('"' + masked.replace("\r", "\\r").replace("\n", "\\n").replace("\t", "\\t")
                + (length > SHOWN ? "\"..." : "\""));
    }
}
