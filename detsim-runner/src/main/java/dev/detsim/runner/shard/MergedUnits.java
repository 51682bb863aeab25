package dev.detsim.runner.shard;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.runner.sweep.RealClocks;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.opentest4j.AssertionFailedError;

/**
 * The results of the units of a sweep, in place of its worlds: whoever asks for its seeds in their order gets what one JVM would have
 * found, at the cost that all jobs had together. Only units whose seeds are asked for need to be there.
 */
public final class MergedUnits implements SeedRunner, RealClocks {
    private static final int MOST_NAMED = 20;

    private final Map<Integer, UnitFile> files = new TreeMap<>();
    private final List<Integer> units = new ArrayList<>();
    private final int count;
    private Map<Long, RunResult> runs = Map.of();
    private int asked;
    private int current = -1;
    private Instant began = Instant.MAX;
    private Instant ended = Instant.MIN;
    private long cpuNanos;

    /** Those that are there. They must be of the sweep of this name, with these seeds in so many units. */
    public MergedUnits(Results results, SweepName name, Seeds seeds, int count) {
        this.count = count;
        Unit.all(count).forEach(unit -> {
            for (var i = 0; i < unit.of(seeds).count(); i++) {
                units.add(unit.index());
            }
        });
        results.entries().forEach(entry -> add(entry.unit(), UnitFile.read(entry.path()), name));
    }

    private void add(int unit, UnitFile file, SweepName name) {
        file.name().checkAgainst(files.values().stream().map(UnitFile::name).findFirst().orElse(name), file.path());
        var before = files.put(unit, file);
        if (before != null) {
            before.difference(file).ifPresent(difference -> {
                throw new AssertionFailedError(
                        """
                                shard %d ran twice with different results: %s. Something that the test does is not simulated. To find it, \
                                run this seed with detsim.check=all. The result files are %s and %s"""
                                .formatted(unit, difference, before.path(), file.path()));
            });
        }
    }

    /** When the worlds of those seeds began that have not just passed. */
    public Map<Long, Instant> dates() {
        var dates = new HashMap<Long, Instant>();
        files.values().forEach(file -> dates.putAll(file.dates()));
        return dates;
    }

    @Override
    public synchronized RunResult run(RunOptions options, SimBody body) {
        var unit = units.get(asked++);
        if (unit != current) {
            open(unit);
        }
        var run = runs.get(options.seed());
        if (run == null) {
            throw new IllegalStateException(
                    "seed [%d] is missing from the results of shard %d: delete its result file and run the shard again"
                            .formatted(options.seed(), unit));
        }
        return run;
    }

    private void open(int unit) {
        var file = files.get(unit);
        if (file == null) {
            throw missing();
        }
        current = unit;
        runs = file.runs();
        AssertionPlaces.learn(file.ending().places());
        began = began.isBefore(file.ending().began()) ? began : file.ending().began();
        ended = ended.isAfter(file.ending().ended()) ? ended : file.ending().ended();
        cpuNanos += file.ending().cpuNanos();
    }

    private IllegalStateException missing() {
        var missing = units.stream().distinct().filter(unit -> !files.containsKey(unit)).toList();
        return new IllegalStateException(
                """
                        %d of %d shards have no results yet: %s%s. Expected results from all shards. Run each missing shard \
                        with the same command, through your job scheduler or with an option such as detsim.shard=%d"""
                        .formatted(missing.size(), count,
                                missing.stream().limit(MOST_NAMED).map(String::valueOf)
                                        .collect(Collectors.joining(", ")),
                                missing.size() > MOST_NAMED ? ", …" : "", missing.getFirst()));
    }

    /** Real time from the first unit that began to the last that ended. */
    @Override
    public synchronized long nanos() {
        return cpuNanos == 0 ? 0 : Duration.between(began, ended).toNanos();
    }

    @Override
    public synchronized long cpuNanos() {
        return cpuNanos;
    }

    @Override
    public OptionalLong settledHeap() {
        return OptionalLong.empty();
    }
}
