package dev.detsim.junit.engine;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.StuckError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.jvm.SeedProcesses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Other JVMs that are this one. */
class FakeProcesses implements SeedProcesses {
    final List<Conditions> started = new CopyOnWriteArrayList<>();
    /** Those that only looked for data races, after a sweep that has passed. */
    final List<Conditions> lookedForRaces = new CopyOnWriteArrayList<>();
    /** What each of them says that it has used. */
    long cpuNanos;
    private final Bench bench;

    FakeProcesses(Bench bench) {
        this.bench = bench;
    }

    /** The races that a run shows which looks for them. */
    List<Race> races(long seed) {
        return List.of();
    }

    /** Returns the failure of a run in a JVM that looks for races. */
    Optional<Throwable> failure(RunOptions options) throws ProcessDied {
        return Optional.empty();
    }

    /** Returns the number of accesses that the detector sees in a run, of which it records a tenth. */
    long visits() {
        return 0;
    }

    private RunResult look(RunOptions options) throws ProcessDied {
        long seed = options.seed();
        var failure = failure(options);
        var counters = new TreeMap<>(
                Map.of(CounterNames.DETECTOR_VISITS, visits(), CounterNames.DETECTOR_RECORDS, visits() / 10));
        boolean isCutOff = options.cutOff().isPresent() && failure.orElse(null) instanceof StuckError;
        return new RunResult(seed, failure, 1, 1, 1, Recording.NONE, counters, List.of(), races(seed),
                Map.of(), List.of(), isCutOff ? RunStatus.CUT_OFF : RunStatus.ENDED);
    }

    /** How a run there ends. */
    RunResult run(Subject subject, RunOptions options, Conditions conditions) throws ProcessDied {
        try {
            return bench.runner.run(options, subject.body());
        } catch (ReflectiveOperationException unexpected) {
            throw new IllegalStateException(unexpected);
        }
    }

    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        var looks = conditions.name().equals(Conditions.SEES_RACES.name());
        if (looks) {
            lookedForRaces.add(conditions);
        } else {
            started.add(conditions);
        }
        return new SeedProcess() {
            @Override
            public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
                return looks ? look(options)
                        : FakeProcesses.this.run(subject, options, conditions);
            }

            @Override
            public long cpuNanos() {
                return cpuNanos;
            }

            @Override
            public void close() {
            }
        };
    }
}
