package dev.detsim.core.plan;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The text of a file that people edit: UTF-8, or what a byte-order mark at its beginning says. */
public final class EditedText {
    private static final String MARK = "\uFEFF";
    /** Earlier versions wrote plans of nearly 100 MB for long runs. */
    private static final int MOST_MEGABYTES = 128;
    private static final int MOST_QUOTED = 500;
    private static final int BUFFER_CHARS = 8192;

    private EditedText() {
    }

    /**
     * Reads it, without the mark.
     *
     * @throws IllegalArgumentException if it is in no encoding that can be told; the message names the file and the line
     */
    public static String read(Path file) throws IOException {
        checkSize(file, Files.size(file));
        try {
            return decode(Files.readAllBytes(file), file);
        } catch (OutOfMemoryError e) {
            throw tooLargeForHeap("[" + file + "]", Files.size(file), e);
        }
    }

    /** Opens a file for reading part of it. The reader keeps the mark, and replaces invalid bytes. */
    public static Reader open(Path file) throws IOException {
        try (InputStream mark = Files.newInputStream(file)) {
            Charset encoding = encoding(mark.readNBytes(2));
            return new BufferedReader(new InputStreamReader(Files.newInputStream(file), encoding));
        }
    }

    /** Returns the error for a text of this size that has filled the heap. */
    static IllegalArgumentException tooLargeForHeap(String name, long bytes, OutOfMemoryError cause) {
        return new IllegalArgumentException(name + " has " + (bytes >> 20)
                + " MB, which does not fit in this JVM's heap of "
                + (Runtime.getRuntime().maxMemory() >> 20) + " MB. Raise the test JVM's -Xmx, or move the file away",
                cause);
    }

    private static String decode(byte[] bytes, Path file) {
        int broken = firstInvalidByte(bytes);
        String text = broken >= 0 ? "" : new String(bytes, encoding(bytes));
        int end = broken >= 0 ? broken : text.indexOf('\0');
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

    /** Decodes piece by piece, because a buffer for all characters would take twice the size of the file. Returns -1 if all is valid. */
    private static int firstInvalidByte(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(BUFFER_CHARS);
        CharsetDecoder decoder = encoding(bytes).newDecoder();
        CoderResult result = decoder.decode(in, out, true);
        while (result.isOverflow()) {
            result = decoder.decode(in, out.clear(), true);
        }
        return result.isError() ? in.position() : -1;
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
