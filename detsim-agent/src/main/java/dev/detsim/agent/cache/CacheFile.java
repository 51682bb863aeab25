package dev.detsim.agent.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.agent.AtomicFile;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file of named values, to which any number of JVMs append. The last value of a name counts.
 *
 * <p>Each append is one system call, so a JVM that is killed keeps what it has appended. A record consists of a
 * marker, a checksum, the lengths of the name and the value, the name and the value. The checksum also covers the key of the file. A reader
 * skips to the next marker after a record that is damaged, incomplete or written for another key.
 *
 * <p>{@link #readNew} and {@link #append} run while the JVM loads a class, possibly on a simulated thread. They therefore use no lock, no
 * lambda and no channel. A race or a failed access only means that a class is rewritten again. That includes the error with which
 * an agent such as BlockHound forbids I/O on a thread.
 */
public final class CacheFile {
    private static final int MARKER = 0xDE751304;
    private static final int CHECKSUM = 4;
    private static final int NAME_LENGTH = 8;
    private static final int VALUE_LENGTH = 12;
    private static final int HEADER = 16;
    /** A file is compacted if its useless bytes exceed this fraction of the others. */
    private static final int WASTE_DIVISOR = 4;

    private final @Nullable File file;
    private final int keyChecksum;
    private final Consumer<String> log;
    /** The end of the last record that this JVM has read. */
    private volatile long position;
    private volatile boolean isWasteful;
    private volatile boolean hasFailed;

    /** Receives the values of a file. */
    public interface Reader {
        /** Receives one value, in a buffer that is backed by an array. */
        void accept(String name, ByteBuffer value);
    }

    /** The location of a valid record in an array. */
    private record Span(int start, int valueStart, int end) {
    }

    /** The test that loads a class may have mocked the constructors of the superclass. Mockito leaves those of a subclass alone. */
    private static final class Output extends FileOutputStream {
        Output(File file) throws IOException {
            super(file, true);
        }
    }

    /** A subclass for the same reason as {@link Output}. */
    private static final class Input extends RandomAccessFile {
        Input(File file) throws IOException {
            super(file, "r");
        }
    }

    /** Uses a file, which need not exist. If it is null, nothing is stored. */
    public CacheFile(@Nullable Path file, String key, Consumer<String> log) {
        byte[] keyBytes = key.getBytes(UTF_8);
        this.file = file == null ? null : file.toFile();
        this.keyChecksum = checksum(keyBytes, 0, keyBytes.length);
        this.log = log;
    }

    /** Passes on the values that have been appended since the last call, and returns whether there were any. */
    public boolean readNew(Reader reader) {
        long from = position;
        long length = file == null ? 0 : file.length();
        if (length == from || length == 0) {
            return false;
        }
        from = length < from ? 0 : from; // Another JVM has compacted the file.
        byte[] bytes = read(from);
        int end = 0;
        long used = 0;
        Map<String, Span> records = records(bytes);
        for (Map.Entry<String, Span> each : records.entrySet()) {
            Span span = each.getValue();
            reader.accept(each.getKey(), ByteBuffer.wrap(bytes, span.valueStart, span.end - span.valueStart));
            end = Math.max(end, span.end);
            used += span.end - span.start;
        }
        position = from + end;
        if (from == 0) {
            isWasteful = bytes.length - used > used / WASTE_DIVISOR;
        }
        return end > 0;
    }

    private byte[] read(long from) {
        try (var in = new Input(Objects.requireNonNull(file))) {
            long length = in.length() - from;
            byte[] bytes = new byte[length < 0 || length > Integer.MAX_VALUE / 2 ? 0 : (int) length];
            in.seek(from);
            in.readFully(bytes);
            return bytes;
        } catch (IOException | Error e) {
            fail("cannot be read, so its classes are rewritten again", e);
            return new byte[0];
        }
    }

    /** Returns the last valid record of each name. */
    private Map<String, Span> records(byte[] bytes) {
        Map<String, Span> records = new LinkedHashMap<>();
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        int skipped = 0;
        for (int at = 0; at < bytes.length;) {
            Span span = recordAt(bytes, buffer, at);
            if (span == null) {
                skipped++;
                at++;
            } else {
                records.put(new String(bytes, at + HEADER, span.valueStart - at - HEADER, UTF_8), span);
                at = span.end;
            }
        }
        if (skipped > 0) {
            log.accept("cache [" + file + "] is damaged or incomplete, so " + skipped + " bytes are skipped");
        }
        return records;
    }

    private @Nullable Span recordAt(byte[] bytes, ByteBuffer buffer, int at) {
        int room = bytes.length - at - HEADER;
        if (room < 0 || buffer.getInt(at) != MARKER) {
            return null;
        }
        int name = buffer.getInt(at + NAME_LENGTH);
        int value = buffer.getInt(at + VALUE_LENGTH);
        if (name < 0 || value < 0 || name > room - value) {
            return null;
        }
        int end = at + HEADER + name + value;
        return buffer.getInt(at + CHECKSUM) == recordChecksum(bytes, at, end) ? new Span(at, end - value, end) : null;
    }

    private int recordChecksum(byte[] bytes, int start, int end) {
        return keyChecksum ^ checksum(bytes, start + NAME_LENGTH, end - start - NAME_LENGTH);
    }

    static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }

    /** Stores a value. */
    public void append(String name, byte[] value) {
        append(Map.of(name, value));
    }

    /** Stores several values. */
    void append(Map<String, byte[]> values) {
        if (file == null) {
            return;
        }
        int length = 0;
        for (Map.Entry<String, byte[]> each : values.entrySet()) {
            length += HEADER + each.getKey().getBytes(UTF_8).length + each.getValue().length;
        }
        byte[] bytes = new byte[length];
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        for (Map.Entry<String, byte[]> each : values.entrySet()) {
            int start = buffer.position();
            byte[] name = each.getKey().getBytes(UTF_8);
            buffer.putInt(MARKER).putInt(0).putInt(name.length).putInt(each.getValue().length).put(name)
                    .put(each.getValue()).putInt(start + CHECKSUM, recordChecksum(bytes, start, buffer.position()));
        }
        write(file, bytes);
    }

    private void write(File to, byte[] records) {
        long end = position + records.length;
        try (var out = new Output(to)) {
            out.write(records);
        } catch (IOException | Error e) {
            fail("not stored", e);
        }
        if (to.length() == end) {
            position = end; // The caller knows these values, and no other JVM has added one.
        }
    }

    /** Removes outdated and damaged records, if the file had many when it was read. What another JVM appends meanwhile is lost. */
    public void compact() {
        if (file == null || !isWasteful) {
            return;
        }
        isWasteful = false;
        byte[] compacted = withoutWaste(read(0));
        try {
            AtomicFile.write(file.toPath(), compacted);
            position = compacted.length;
        } catch (IOException e) {
            fail("not compacted", e);
        }
    }

    private byte[] withoutWaste(byte[] bytes) {
        var out = new ByteArrayOutputStream();
        for (Span span : records(bytes).values()) {
            out.write(bytes, span.start, span.end - span.start);
        }
        return out.toByteArray();
    }

    private void fail(String what, Throwable e) {
        if (!hasFailed) {
            hasFailed = true;
            log.accept("cache [" + file + "] " + what + ": " + e);
        }
    }

    /** Marks the file as used, so that {@link #limit} deletes others first. */
    public void touch() {
        if (file != null) {
            file.setLastModified(System.currentTimeMillis());
        }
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
