package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.exchange.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Properties;

/**
 * A file to which several JVMs append entries as lines of JSON, and which its owner reads after the last test.
 *
 * @param property the system property with its path
 * @param option   the option that needs it, for error messages
 */
record LedgerFile(String property, String option) {
    /** Appends entries to the file that the system properties name, and returns whether they name one. */
    boolean add(Properties system, List<? extends Record> entries) {
        String file = system.getProperty(property);
        if (file == null) {
            return false;
        }
        try {
            // Each line is one write, so that the lines of parallel JVMs do not mix.
            for (var entry : entries) {
                Files.writeString(Path.of(file), Json.encode(entry) + "\n", StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException("[" + file + "]: expected a writable file for " + option, e);
        }
    }

    /** Returns the lines of a file, and deletes it. A missing file has none. */
    List<String> take(Path file) {
        try {
            var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
            Files.deleteIfExists(file);
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException("[" + file + "]: expected a readable file for " + option, e);
        }
    }
}
