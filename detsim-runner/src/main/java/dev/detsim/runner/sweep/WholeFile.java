package dev.detsim.runner.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/** Writes the files that a later or a concurrent build reads. Neither a full disk nor a kill leaves a part of one. */
public final class WholeFile {
    private WholeFile() {
    }

    /** Replaces a file atomically, and returns it. If that fails, the file stays as it was. The caller must have masked the text. */
    public static Path write(Path file, String text) throws IOException {
        var part = file.resolveSibling(UUID.randomUUID() + ".part");
        try {
            return Files.move(Files.writeString(part, text), file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
