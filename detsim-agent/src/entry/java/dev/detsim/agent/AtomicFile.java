package dev.detsim.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a file that other JVMs may read or write at the same time. Neither a full disk nor a kill leaves a part of it under its name. */
public final class AtomicFile {
    private static final AtomicLong WRITES = new AtomicLong();

    private AtomicFile() {
    }

    /** Replaces a file atomically, and returns it. If that fails, the file stays as it was. */
    public static Path write(Path file, byte[] bytes) throws IOException {
        // A random UUID would slow down the agent's start. The time tells apart containers whose JVMs have the same process ID.
        Path part = file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid() + "-"
                + System.nanoTime() + "-" + WRITES.incrementAndGet() + ".part");
        try {
            return Files.move(Files.write(part, bytes), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part); // It would keep a full disk full.
        }
    }
}
