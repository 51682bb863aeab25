package dev.detsim.spark;

import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs one unit by a command of its own, since Spark's JVM is seldom one that worlds can run in.
 *
 * @param count   how many units there are
 * @param date    when their worlds begin
 * @param command what runs one of them
 */
record UnitTask(int count, String date, List<String> command) implements Serializable {
    /** The driver, as units see it. */
    @FunctionalInterface
    interface Driver {
        /** Has it print a line, unless that is empty. Returns the names of {@link Results#failedBefore} this unit. */
        String[] tell(int unit, String line);
    }

    UnitResult run(int unit, Driver driver) {
        try {
            Path results = Files.createTempDirectory("detsim-unit");
            try {
                Files.writeString(results.resolve(Results.DATE), date);
                UnitProcess process = new UnitProcess(unit, new ShardEvents(results, unit),
                        line -> learn(results, driver.tell(unit, line)));
                String output = process.run(command, environment(unit, results));
                return new UnitResult(unit, files(results), output);
            } finally {
                delete(results);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("shard " + unit + " cannot run", e);
        }
    }

    private Map<String, String> environment(int unit, Path results) {
        String shards = Integer.toString(count);
        String shard = Integer.toString(unit);
        return Map.of("DETSIM_SHARDS", shards, "DETSIM_SHARD", shard,
                "DETSIM_RESULTS", results.toString());
    }

    /** The command looks for results of units before its own: their names say how many seeds have failed, and are enough for it. */
    private static void learn(Path results, String[] names) {
        try {
            for (String name : names) {
                Path file = results.resolve(name);
                Files.createDirectories(file.getParent());
                Files.writeString(file, "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException("[" + results + "]: expected a writable temporary directory on the executor",
                    e);
        }
    }

    /** Without the empty ones, which are those of others. */
    private static Map<String, String> files(Path results) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(results)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                if (!text.isEmpty()) {
                    files.put(results.relativize(file).toString(), text);
                }
            }
        }
        return files;
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
