package dev.detsim.runner.search.shard;

import dev.detsim.RunResult;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The results of one unit, as far as they are looked at before all are added up.
 *
 * @param path   the file
 * @param name   what it must have in common with others
 * @param dates  when the worlds of seeds began, where that is not what the merging JVM would assume
 * @param ending what it says at its end
 */
record UnitFile(Path path, SweepName name, Map<Long, Instant> dates, Ending ending) {
    /** Reads a file. It keeps only the dates that differ from those which {@code usualDates} gives for the seeds. */
    static UnitFile read(Path path, LongFunction<Instant> usualDates) {
        var dates = new HashMap<Long, Instant>();
        var ending = new Ending.Reader();
        var head = new ArrayList<String>();
        try (var lines = new ResultLines(path)) {
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (head.size() < SweepName.LINES) {
                    head.add(line);
                }
                RunLine.date(line).entrySet().stream()
                        .filter(date -> !date.getValue().equals(usualDates.apply(date.getKey())))
                        .forEach(date -> dates.put(date.getKey(), date.getValue()));
                ending.read(line);
            }
            return new UnitFile(path, SweepName.parse(head), dates, ending.ending());
        } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException broken) {
            throw damaged(path, broken);
        }
    }

    /** Returns the error for a part of a file that cannot be decoded. */
    static IllegalArgumentException ofAnotherVersion(String part, Exception cause) {
        return new IllegalArgumentException(
                "%s was not written by this version of detsim (%s): all shards and the merge step need the same version"
                        .formatted(part, cause.getMessage()),
                cause);
    }

    private static IllegalArgumentException damaged(Path path, RuntimeException cause) {
        return new IllegalArgumentException(
                "detsim.results: [%s]: %s; delete the file and run its shard again".formatted(path, cause.getMessage()),
                cause);
    }

    /** Passes each run that has not passed to an action. */
    void forEachFailure(Consumer<RunResult> action) {
        try (var all = runs()) {
            Stream.generate(all::next).takeWhile(Optional::isPresent).map(Optional::get)
                    .filter(run -> !run.passed() || run.tainted()).forEach(action);
        }
    }

    /** Opens the file to read its runs. */
    Runs runs() {
        return new Runs(path);
    }

    /** The runs of a file. They are asked for in about the order in which they were written, so few of them are in memory at a time. */
    static final class Runs implements AutoCloseable {
        private final Path path;
        private final RunLine.Reader reader = new RunLine.Reader();
        private final ResultLines lines;
        private final Map<Long, RunResult> skipped = new HashMap<>();

        private Runs(Path path) {
            this.path = path;
            lines = new ResultLines(path);
        }

        /** Returns the run of a seed that has not been asked for before. */
        Optional<RunResult> of(long seed) {
            var run = Optional.ofNullable(skipped.remove(seed)).or(this::next);
            for (; run.isPresent() && run.get().seed() != seed; run = next()) {
                skipped.put(run.get().seed(), run.get());
            }
            return run;
        }

        private Optional<RunResult> next() {
            try {
                return Stream.generate(lines::next).takeWhile(Objects::nonNull)
                        .flatMap(line -> reader.read(line).stream())
                        .findFirst();
            } catch (IllegalArgumentException | IndexOutOfBoundsException broken) {
                throw damaged(path, broken);
            }
        }

        @Override
        public void close() {
            lines.close();
        }
    }

    /** The first seed that took another course in another run of the unit; empty if all took the same. */
    Optional<String> difference(UnitFile other) {
        try (var here = runs(); var there = other.runs()) {
            return Stream.generate(here::next).takeWhile(Optional::isPresent).map(Optional::get)
                    .flatMap(run -> there.of(run.seed()).filter(again -> !run.isSameAs(again))
                            .map(again -> "seed %d %s in one run, and %s in the other".formatted(run.seed(),
                                    course(run),
                                    course(again)))
                            .stream())
                    .findFirst();
        }
    }

    private static String course(RunResult run) {
        return "%s after %d steps with trace hash %016x".formatted(run.passed() ? "passed" : "failed", run.steps(),
                run.hash());
    }
}
