package dev.detsim.core.plan;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a file that people edit: UTF-8, or what a byte-order mark at its beginning says. */
public final class EditedText {
    private static final String MARK = "\uFEFF";
    /** Earlier versions wrote plans of nearly 100 MB for long runs. */
    private static final int MOST_MEGABYTES = 128;
    private static final int MOST_QUOTED = 500;

    private EditedText() {
    }

    /**
     * Reads it, without the mark.
     *
     * @throws IllegalArgumentException if it is in no encoding that can be told; the message names the file and the line
     */
    public static String read(Path file) throws IOException {
        checkSize(file, Files.size(file));
        byte[] bytes = Files.readAllBytes(file);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        boolean isBroken = encoding(bytes).newDecoder().decode(in, out, true).isError();
        String text = out.flip().toString();
        int end = isBroken ? in.position() : text.indexOf('\0');
        if (end >= 0) {
            throw new IllegalArgumentException("line " + line(bytes, end) + " of [" + file
                    + "] is not valid UTF-8: save the file as UTF-8");
        }
        return text.startsWith(MARK) ? text.substring(MARK.length()) : text;
    }

    /** Throws if a plan or a report of so many bytes is larger than detsim reads. */
    public static void checkSize(Path file, long bytes) {
        if (bytes > (long) MOST_MEGABYTES << 20) {
            throw new IllegalArgumentException(
                    "[" + file + "] has " + (bytes >> 20) + " MB: expected a plan or report of at most "
                            + MOST_MEGABYTES + " MB. Check that this is the right file, or move it away");
        }
    }

    /** The beginning of a text that a message quotes: the whole may be a file in one line. */
    public static String excerpt(String text) {
        return text.codePointCount(0, Math.min(text.length(), 2 * MOST_QUOTED + 1)) <= MOST_QUOTED ? text
                : text.substring(0, text.offsetByCodePoints(0, MOST_QUOTED)) + "…";
    }

    private static Charset encoding(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | bytes[1] & 0xFF;
        return mark == 0xFEFF ? StandardCharsets.UTF_16BE
                : mark == 0xFFFE ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    private static long line(byte[] bytes, int end) {
        return 1 + new String(bytes, 0, end, StandardCharsets.ISO_8859_1).chars().filter(c -> c == '\n').count();
    }
}
