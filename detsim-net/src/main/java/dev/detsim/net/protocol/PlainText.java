package dev.detsim.net.protocol;

import dev.detsim.core.trace.ByteText;
import java.io.ByteArrayOutputStream;
import java.util.Optional;

/** Shows the first bytes of each write in one direction of a connection that no decoder has recognized. */
final class PlainText {
    /** The bytes of a line that is being written one byte at a time. */
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private boolean hasText;
    private boolean isBinary;

    /** Returns the summary of a write. A stream that begins with other bytes than text has none. */
    Optional<String> summary(byte[] bytes, int offset, int length) {
        if (isBinary) {
            return Optional.empty();
        }
        line.write(bytes, offset, Math.min(length, ByteText.SHOWN + 1));
        if (length == 1 && bytes[offset] != '\n' && line.size() <= ByteText.SHOWN) {
            return Optional.empty();
        }
        var text = ByteText.quoted(line.toByteArray(), 0, line.size());
        line.reset();
        hasText |= text.isPresent();
        isBinary = !hasText;
        return text;
    }
}
