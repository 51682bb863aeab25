package dev.detsim.runner.jvm.launch;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Carries bytes over a child JVM's standard output, which the JVM and native code also print to. Each frame is a marked line of Base64,
 * short enough for a pipe to write it atomically. A socket would not do, because an interrupted thread that prints would close it.
 */
final class FramedStreams {
    private static final String MARK = "#detsim-frame:";
    /** Maximum number of bytes in a frame. Its line is then below 512 bytes, the atomic size that POSIX guarantees. */
    private static final int FRAME_BYTES = 360;

    private FramedStreams() {
    }

    /** Returns a stream that writes frames to {@code target}, which must be unbuffered. */
    static OutputStream writer(OutputStream target) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                for (int from = offset; from < offset + length; from += FRAME_BYTES) {
                    var frame = Arrays.copyOfRange(bytes, from, Math.min(from + FRAME_BYTES, offset + length));
                    target.write((MARK + Base64.getEncoder().encodeToString(frame) + "\n")
                            .getBytes(StandardCharsets.US_ASCII));
                }
            }
        };
    }

    /** Returns a stream of the bytes in the frames of {@code source}. All other text goes to {@code otherLines}. */
    static InputStream reader(InputStream source, Consumer<String> otherLines) {
        var lines = new BufferedReader(new InputStreamReader(source, StandardCharsets.UTF_8));
        return new InputStream() {
            private InputStream frame = InputStream.nullInputStream();

            @Override
            public int read() throws IOException {
                return fill() ? frame.read() : -1;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                return length == 0 ? 0 : fill() ? frame.read(bytes, offset, length) : -1;
            }

            private boolean fill() throws IOException {
                while (frame.available() == 0) {
                    var line = lines.readLine();
                    if (line == null) {
                        return false;
                    }
                    int mark = line.indexOf(MARK);
                    if (mark != 0) {
                        otherLines.accept(mark < 0 ? line : line.substring(0, mark));
                    }
                    if (mark >= 0) {
                        frame = new ByteArrayInputStream(
                                Base64.getDecoder().decode(line.substring(mark + MARK.length())));
                    }
                }
                return true;
            }
        };
    }
}
