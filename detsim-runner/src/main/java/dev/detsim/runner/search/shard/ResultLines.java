package dev.detsim.runner.search.shard;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a result file line by line. The file may have any size, but a line has a limit. */
final class ResultLines implements AutoCloseable {
    private static final int MOST_MEGABYTES = 32;

    private final Path path;
    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private int next;
    private int end;

    ResultLines(Path path) {
        this.path = path;
        try {
            in = Files.newInputStream(path);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Returns the next line, or null at the end. */
    @Nullable
    String next() {
        var line = new ByteArrayOutputStream();
        while (next < end || fill()) {
            int start = next;
            while (next < end && buffer[next] != '\n') {
                next++;
            }
            if (line.size() + next - start > MOST_MEGABYTES << 20) {
                throw new IllegalArgumentException("a line is longer than the limit of " + MOST_MEGABYTES + " MB");
            }
            line.write(buffer, start, next - start);
            if (next < end) {
                next++;
                return text(line);
            }
        }
        return line.size() == 0 ? null : text(line);
    }

    private static String text(ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    private boolean fill() {
        try {
            next = 0;
            end = Math.max(0, in.read(buffer));
            return end > 0;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private UncheckedIOException unreadable(IOException e) {
        return new UncheckedIOException("detsim.results: cannot read [%s]; check its permissions".formatted(path), e);
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }
}
