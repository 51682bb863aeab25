package dev.detsim.runner.search.shard;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.plan.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/**
 * The results of the units of a sweep, in place of its worlds: whoever asks for its seeds in their order gets what one JVM would have
 * found, at the cost that all jobs had together. Only units whose seeds are asked for need to be there.
 */
public final class MergedUnits implements SeedRunner, RealClocks, AutoCloseable {
    private static final int MOST_NAMED = 20;

    private final Map<Integer, UnitFile> files = new TreeMap<>();
    private final Seeds seeds;
    private final int count;
    private UnitFile.@Nullable Runs runs;
    /** The number of seeds of the current shard that have not been asked for. */
    private int left;
    private int current = -1;
    private Instant began = Instant.MAX;
    private Instant ended = Instant.MIN;
    private long cpuNanos;

    /** Those that are there. They must be of the sweep of this name, with these seeds in so many units. */
    public MergedUnits(Results results, SweepName name, Seeds seeds, int count, LongFunction<Instant> dates) {
        this.count = count;
        this.seeds = seeds;
        results.entries().forEach(entry -> add(entry.unit(), UnitFile.read(entry.path(), dates), name));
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

    /** Passes each stored run that has not passed to an action, in the order of the shards. */
    public void forEachFailure(Consumer<RunResult> action) {
        files.values().forEach(file -> file.forEachFailure(action));
    }

    /** When the worlds of seeds began, where that is not what this JVM would assume. */
    public Map<Long, Instant> dates() {
        var dates = new HashMap<Long, Instant>();
        files.values().forEach(file -> dates.putAll(file.dates()));
        return dates;
    }

    @Override
    public synchronized RunResult run(RunOptions options, SimBody body) {
        if (left == 0) {
            open(Stream.iterate(current + 1, index -> index + 1).map(index -> new Unit(index, count))
                    .filter(this::hasSeeds).findFirst().orElseThrow());
        }
        left--;
        return requireNonNull(runs).of(options.seed()).orElseThrow(() -> new IllegalStateException(
                "seed [%d] is missing from the results of shard %d: delete its result file and run the shard again"
                        .formatted(options.seed(), current)));
    }

    /** Returns whether a secret was masked in a failure of a stored run, in its symptoms, or in the name of one of its tests. */
    public static boolean hasMaskedFailure(RunResult run) {
        var failures = Stream.concat(run.failure().stream(),
                run.tests().values().stream().flatMap(test -> test.failure().stream()));
        var texts = failures.flatMap(failure -> Stream.concat(Stream.of(run.recording().symptoms().toString()),
                CauseChain.withSuppressed(failure).map(thrown -> thrown + Arrays.toString(thrown.getStackTrace()))));
        return Stream.concat(run.tests().keySet().stream(), texts).anyMatch(text -> text.contains(Secrets.MASK));
    }

    private boolean hasSeeds(Unit unit) {
        return unit.of(seeds).count() > 0;
    }

    @Override
    public synchronized void close() {
        if (runs != null) {
            runs.close();
        }
    }

    private void open(Unit unit) {
        var file = files.get(unit.index());
        if (file == null) {
            throw missing();
        }
        close();
        current = unit.index();
        left = unit.of(seeds).count();
        runs = file.runs();
        AssertionPlaces.learn(file.ending().places());
        began = began.isBefore(file.ending().began()) ? began : file.ending().began();
        ended = ended.isAfter(file.ending().ended()) ? ended : file.ending().ended();
        cpuNanos += file.ending().cpuNanos();
    }

    private IllegalStateException missing() {
        var missing = Unit.all(count).stream().filter(this::hasSeeds).map(Unit::index)
                .filter(unit -> !files.containsKey(unit)).toList();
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
