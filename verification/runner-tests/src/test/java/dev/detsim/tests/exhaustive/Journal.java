package dev.detsim.tests.exhaustive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** A list of numbers in a write-ahead log and a snapshot, which is taken every few changes and after a recovery. */
final class Journal {
    private static final int RECORD = 24;
    private static final int SNAPSHOT_EVERY = 5;

    private final Bug bug;
    private final Path directory;
    private final FileChannel log;
    private final List<Long> numbers = new ArrayList<>();

    /** The planted bugs. */
    enum Bug {
        NONE, NO_CHECKSUM, SNAPSHOT_NOT_FSYNCED, TRUNCATES_BEFORE_RENAME, RECOVERY_TRUNCATES_FIRST
    }

    Journal(Bug bug, Path directory) throws IOException {
        this.bug = bug;
        this.directory = directory;
        log = FileChannel.open(directory.resolve("log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        syncDirectory();
        if (Files.exists(directory.resolve("snapshot"))) {
            for (var snapshot = ByteBuffer.wrap(Files.readAllBytes(directory.resolve("snapshot"))); snapshot
                    .hasRemaining();) {
                numbers.add(snapshot.getLong());
            }
        }
        var records = ByteBuffer.wrap(Files.readAllBytes(directory.resolve("log")));
        while (records.remaining() >= RECORD) {
            long index = records.getLong();
            long number = records.getLong();
            boolean isIntact = records.getLong() == checksum(index, number);
            if (bug == Bug.NO_CHECKSUM ? index == 0 || index > numbers.size()
                    : isIntact && index == numbers.size() + 1L) {
                numbers.add(number);
            }
        }
        if (records.limit() > 0) {
            if (bug == Bug.RECOVERY_TRUNCATES_FIRST) {
                clearLog();
            }
            snapshot(Bug.NONE);
        }
    }

    private static long checksum(long index, long number) {
        return 31 * index + number + 1;
    }

    List<Long> numbers() {
        return List.copyOf(numbers);
    }

    void add(long number) throws IOException {
        long index = numbers.size() + 1L;
        log.write(ByteBuffer.allocate(RECORD).putLong(index).putLong(number).putLong(checksum(index, number)).flip());
        log.force(true);
        numbers.add(number);
        if (numbers.size() % SNAPSHOT_EVERY == 0) {
            snapshot(bug);
        }
    }

    private void snapshot(Bug planted) throws IOException {
        var bytes = ByteBuffer.allocate(Long.BYTES * numbers.size());
        numbers.forEach(bytes::putLong);
        try (var file = FileChannel.open(directory.resolve("next"), StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            file.write(bytes.flip());
            if (planted != Bug.SNAPSHOT_NOT_FSYNCED) {
                file.force(true);
            }
        }
        if (planted == Bug.TRUNCATES_BEFORE_RENAME) {
            clearLog();
        }
        Files.move(directory.resolve("next"), directory.resolve("snapshot"), StandardCopyOption.ATOMIC_MOVE);
        syncDirectory();
        clearLog();
    }

    private void clearLog() throws IOException {
        log.truncate(0).position(0).force(true);
    }

    private void syncDirectory() throws IOException {
        try (var channel = FileChannel.open(directory)) {
            channel.force(true);
        }
    }
}
