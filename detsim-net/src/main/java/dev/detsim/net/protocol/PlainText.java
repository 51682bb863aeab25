package dev.detsim.net.protocol;

import dev.detsim.core.trace.ByteText;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** Shows the first bytes of each write in one direction of a connection that no decoder has recognized. */
final class PlainText {
    /** The bytes of a line that is being written one byte at a time. */
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    /** The end of the earlier writes since the last line break, which may name a secret or hold its beginning. */
    private byte[] before = {};
    private boolean hasText;
    private boolean isBinary;

    /** Returns the summary of a write. A stream that begins with other bytes than text has none. */
    Optional<String> summary(byte[] bytes, int offset, int length) {
        if (isBinary) {
            return Optional.empty();
        }
        line.write(bytes, offset, Math.min(length, ByteText.SHOWN + ByteText.CONTEXT));
        if (length == 1 && bytes[offset] != '\n' && line.size() <= ByteText.SHOWN) {
            return Optional.empty();
        }
        byte[] all = ByteBuffer.allocate(before.length + line.size()).put(before).put(line.toByteArray()).array();
        var text = ByteText.quoted(all, before.length, line.size());
        before = length > line.size() ? lastLine(bytes, offset, offset + length) : lastLine(all, 0, all.length);
        line.reset();
        hasText |= text.isPresent();
        isBinary = !hasText;
        return text;
    }

    private static byte[] lastLine(byte[] bytes, int from, int to) {
        int start = to;
        while (start > Math.max(from, to - ByteText.CONTEXT) && bytes[start - 1] != '\n') {
            start--;
        }
        return Arrays.copyOfRange(bytes, start, to);
    }
}
