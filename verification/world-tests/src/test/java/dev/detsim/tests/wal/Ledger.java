package dev.detsim.tests.wal;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * A count of entries and a digest over them, kept by a write-ahead log and snapshots: when {@link #add} has returned, an entry
 * outlives the loss of power. One thread at a time.
 */
final class Ledger {
    private static final int HEADER = Integer.BYTES + Long.BYTES;
    private final Path directory;
    private final Flaw flaw;
    private State state = new State(0, 0, 0);
    private FileChannel log;

    /** The state after {@code count} entries, the later of which are in the log with this number. */
    private record State(long count, long digest, long log) {
        State with(ByteBuffer entry) {
            return new State(count + 1, Ledger.digest(digest, entry), log);
        }
    }

    /** Reads what a directory has, or begins there. */
    Ledger(Path directory, Flaw flaw) throws IOException {
        this.directory = directory;
        this.flaw = flaw;
        if (Files.exists(snapshot())) {
            readSnapshot();
        }
        log = openLog();
    }

    long count() {
        return state.count;
    }

    long digest() {
        return state.digest;
    }

    /** The digest after one more entry. */
    static long digest(long before, ByteBuffer entry) {
        return checksum(before, entry) * 0x9E3779B97F4A7C15L + before;
    }

    private static long checksum(long salt, ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(salt).flip());
        crc.update(bytes.duplicate());
        return crc.getValue() + 1;
    }

    // ---- the log

    private Path log(long number) {
        return directory.resolve("log-" + number);
    }

    /** Takes the entries that are whole, and cuts off the rest. */
    private FileChannel openLog() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log(state.log).toFile(), "rw")) {
            long end = replay(file.getChannel());
            if (flaw != Flaw.LENGTH_TRUSTED) {
                file.setLength(end); // also if that is the length: what the disk has behind it must not come back
                file.getChannel().force(true);
            }
        }
        forceDirectory();
        FileChannel channel = FileChannel.open(log(state.log), WRITE);
        return channel.position(channel.size());
    }

    private long replay(FileChannel file) throws IOException {
        ByteBuffer all = ByteBuffer.allocate((int) file.size());
        while (all.hasRemaining() && file.read(all) >= 0) {
            // until all is there
        }
        all.flip();
        while (all.remaining() >= HEADER) {
            int at = all.position();
            int length = all.getInt();
            long checksum = all.getLong();
            if (length <= 0 || length > all.remaining() || !isWhole(at, all.slice(at + HEADER, length), checksum)) {
                return at;
            }
            state = state.with(all.slice(at + HEADER, length));
            all.position(at + HEADER + length);
        }
        return all.position();
    }

    private boolean isWhole(long position, ByteBuffer entry, long checksum) {
        return flaw == Flaw.TAIL_NOT_CHECKED || checksum(position, entry) == checksum;
    }

    /** Adds an entry of one byte or more. */
    void add(ByteBuffer entry) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER + entry.remaining()).putInt(entry.remaining())
                .putLong(checksum(log.position(), entry)).put(entry.duplicate()).flip();
        while (bytes.hasRemaining()) {
            log.write(bytes);
        }
        if (flaw != Flaw.FILE_NOT_FORCED) {
            log.force(false);
        }
        state = state.with(entry);
    }

    // ---- snapshots

    private Path snapshot() {
        return directory.resolve("snapshot");
    }

    private void readSnapshot() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(snapshot()));
        if (bytes.remaining() != 4 * Long.BYTES || bytes.getLong(24) != checksum(0, bytes.slice(0, 24))) {
            throw new IOException("the snapshot is damaged");
        }
        state = new State(bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    /** Writes the state down and begins a new log. */
    void snapshot(Path temporary) throws IOException {
        State next = new State(state.count, state.digest, state.log + 1);
        FileChannel.open(log(next.log), CREATE, WRITE, TRUNCATE_EXISTING).close();
        forceDirectory();
        try (FileChannel file = FileChannel.open(temporary, CREATE, WRITE, TRUNCATE_EXISTING)) {
            file.write(bytes(next));
            if (flaw != Flaw.SNAPSHOT_NOT_FORCED) {
                file.force(true);
            }
        }
        Files.move(temporary, snapshot(), ATOMIC_MOVE);
        forceDirectory();
        log.close();
        Files.delete(log(state.log));
        state = next;
        log = FileChannel.open(log(next.log), WRITE);
    }

    private static ByteBuffer bytes(State state) {
        ByteBuffer bytes = ByteBuffer.allocate(4 * Long.BYTES).putLong(state.count).putLong(state.digest)
                .putLong(state.log);
        return bytes.putLong(checksum(0, bytes.duplicate().flip())).flip();
    }

    private void forceDirectory() throws IOException {
        if (flaw != Flaw.DIRECTORY_NOT_FORCED) {
            try (FileChannel names = FileChannel.open(directory, READ)) {
                names.force(true);
            }
        }
    }
}
