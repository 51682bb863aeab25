package dev.detsim.runner.search.shard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/** The file in which the first shard of a sweep leaves the start date for the others. */
final class SweepDate {
    /** Without hard links, the file is empty for a moment after it is created. */
    private static final Duration WRITE_TIME = Duration.ofSeconds(10);
    private static final int LONGEST = 100;

    /** Makes a hard link, as {@code Files.createLink} does. */
    interface Links {
        void create(Path link, Path existing) throws IOException;
    }

    private SweepDate() {
    }

    /** Returns the date in a file, which gets {@code now} if it does not exist. */
    static Instant in(Path file, Instant now, Links links) {
        try {
            Files.createDirectories(file.getParent());
            if (!Files.exists(file)) {
                putIfAbsent(file, now.toString(), links);
            }
            return read(file);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results [%s]: expected a writable directory; check the path and its permissions"
                            .formatted(file.getParent()),
                    e);
        }
    }

    /** A link appears at once or not at all, also for machines that share a file system. */
    private static void putIfAbsent(Path file, String text, Links links) throws IOException {
        var part = Files.writeString(file.resolveSibling(UUID.randomUUID() + ".part"), text);
        try {
            try {
                links.create(file, part);
            } catch (UnsupportedOperationException | FileSystemException noLinks) {
                Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
            }
        } catch (FileAlreadyExistsException anotherShardWasFirst) {
            // Its date counts.
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static Instant read(Path file) throws IOException {
        while (Files.size(file) == 0 && Duration.between(Files.getLastModifiedTime(file).toInstant(), Instant.now())
                .abs().compareTo(WRITE_TIME) < 0) {
            LockSupport.parkNanos(WRITE_TIME.dividedBy(100).toNanos());
        }
        try (var in = Files.newInputStream(file)) {
            return Instant.parse(new String(in.readNBytes(LONGEST), StandardCharsets.UTF_8).strip());
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(("detsim.results: [%s] holds [%s]: expected a date such as"
                    + " 2026-01-31T12:00:00Z. Delete the directory and run the shards again")
                    .formatted(file, e.getParsedString()), e);
        }
    }
}
