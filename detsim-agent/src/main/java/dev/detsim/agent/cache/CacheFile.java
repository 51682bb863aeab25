package dev.detsim.agent.cache;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The layout that all cache files have in common: a number that marks them, a checksum of all that follows, and the key. */
public final class CacheFile {
    private static final int MAGIC = 0xDE751303;
    private static final int HEAD = 8;

    private CacheFile() {
    }

    /** Writes what comes behind the key. */
    public interface Body {
        /** Writes it. */
        void write(DataOutputStream out) throws IOException;
    }

    /** The bytes of a file. */
    public static byte[] write(String key, Body body) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 20);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(MAGIC);
            out.writeInt(0);
            out.writeUTF(key);
            body.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] file = bytes.toByteArray();
        ByteBuffer.wrap(file).putInt(4, checksum(file));
        return file;
    }

    /** What comes behind the key; empty if the bytes are damaged, or made for another key. */
    public static Optional<DataInputStream> read(String key, byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        boolean isWhole = bytes.length > HEAD && in.readInt() == MAGIC && in.readInt() == checksum(bytes);
        return isWhole && in.readUTF().equals(key) ? Optional.of(in) : Optional.empty();
    }

    private static int checksum(byte[] file) {
        return JdkCache.checksum(file, HEAD, file.length - HEAD);
    }

    /** Deletes the least recently modified files whose names begin with {@code prefix}, until the rest have at most so many bytes. */
    public static void limit(Path directory, String prefix, long bytes) {
        record Stored(File file, long modified) {
        }
        File[] files = Objects.requireNonNullElse(directory.toFile().listFiles((_, name) -> name.startsWith(prefix)),
                new File[0]);
        long total = 0;
        for (Stored each : Stream.of(files).map(file -> new Stored(file, file.lastModified()))
                .sorted(Comparator.comparingLong(Stored::modified).reversed()).toList()) {
            total += each.file.length();
            if (total > bytes) {
                each.file.delete();
            }
        }
    }
}
