package dev.detsim.runner.common;

import dev.detsim.agent.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Writes the files that a later or a concurrent build reads. Neither a full disk nor a kill leaves a part of one. */
public final class WholeFile {
    private WholeFile() {
    }

    /** Replaces a file atomically, and returns it. If that fails, the file stays as it was. The caller must have masked the text. */
    public static Path write(Path file, String text) throws IOException {
        return AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
