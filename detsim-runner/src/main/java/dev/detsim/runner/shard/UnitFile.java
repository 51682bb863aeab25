package dev.detsim.runner.shard;

import dev.detsim.RunResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The results of one unit, as far as they are looked at before all are added up.
 *
 * @param path   the file
 * @param name   what it must have in common with others
 * @param dates  when the worlds of those seeds began that have not just passed
 * @param ending what it says at its end
 */
record UnitFile(Path path, SweepName name, Map<Long, Instant> dates, Ending ending) {
    static UnitFile read(Path path) {
        var dates = new HashMap<Long, Instant>();
        var ending = new Ending.Reader();
        var head = reading(path, lines -> lines.lines().limit(SweepName.LINES).toList());
        try {
            each(path, line -> {
                dates.putAll(RunLine.date(line));
                ending.read(line);
            });
            return new UnitFile(path, SweepName.parse(head), dates, ending.ending());
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException broken) {
            throw new IllegalArgumentException("detsim.results: [%s]: %s; delete the file and run its shard again"
                    .formatted(path, broken.getMessage()), broken);
        }
    }

    private static void each(Path path, Consumer<String> reader) {
        reading(path, lines -> {
            lines.lines().forEach(reader);
            return List.of();
        });
    }

    private static <T> T reading(Path path, Function<BufferedReader, T> reader) {
        try (var lines = Files.newBufferedReader(path)) {
            return reader.apply(lines);
        } catch (IOException e) {
            throw new UncheckedIOException("detsim.results: cannot read [%s]; check its permissions".formatted(path),
                    e);
        }
    }

    /** All runs, by their seeds. */
    Map<Long, RunResult> runs() {
        var reader = new RunLine.Reader();
        var runs = new HashMap<Long, RunResult>();
        each(path, line -> reader.read(line).ifPresent(run -> runs.put(run.seed(), run)));
        return runs;
    }

    /** The first seed that took another course in another run of the unit; empty if all took the same. */
    Optional<String> difference(UnitFile other) {
        var here = new TreeMap<>(runs());
        var there = other.runs();
        return here.values().stream().flatMap(run -> Stream.ofNullable(there.get(run.seed()))
                .filter(again -> !run.isSameAs(again))
                .map(again -> "seed %d %s in one run, and %s in the other".formatted(run.seed(), course(run),
                        course(again))))
                .findFirst();
    }

    private static String course(RunResult run) {
        return "%s after %d steps with trace hash %016x".formatted(run.passed() ? "passed" : "failed", run.steps(),
                run.hash());
    }
}
