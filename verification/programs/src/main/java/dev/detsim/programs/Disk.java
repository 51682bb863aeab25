package dev.detsim.programs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * An empty directory for the time of a program.
 *
 * @param path where it is
 */
record Disk(Path path) implements AutoCloseable {
    static Disk empty() throws IOException {
        return new Disk(Files.createTempDirectory("program"));
    }

    Path file(String name) {
        return path.resolve(name);
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
