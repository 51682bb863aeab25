package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.sweep.LostSeed;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The end of a JVM, and who is guilty of it. The only seed that was running is. Of several, each is run alone: those that
 * end their JVM again are. If none does, the first of them stands for all, since something went wrong and must be seen.
 */
final class Crash {
    private static final String ALONE = "the JVM that ran it %s";
    private static final String TOGETHER = "the JVM that ran it in parallel with other seeds %s";
    private static final String NONE =
            "the JVM that ran seeds %s in parallel %s; no JVM crashed when each seed ran alone";

    private final ProcessDied death;
    private final Alone alone;
    private @Nullable Map<Long, RunResult> verdicts;

    /** Runs a seed in a JVM of its own. */
    @FunctionalInterface
    interface Alone {
        RunResult run(RunOptions options) throws ProcessDied;
    }

    Crash(ProcessDied death, Alone alone) {
        this.death = death;
        this.alone = alone;
    }

    boolean concerns(long seed) {
        return death.begun().stream().anyMatch(options -> options.seed() == seed);
    }

    /** What is said of a seed that was running. Whoever asks first waits for all trials. */
    synchronized RunResult verdict(long seed) {
        if (verdicts == null) {
            verdicts = verdicts(death.begun().stream().sorted(Comparator.comparingLong(RunOptions::seed)).toList());
        }
        return verdicts.get(seed);
    }

    private Map<Long, RunResult> verdicts(List<RunOptions> suspects) {
        var found = new LinkedHashMap<Long, RunResult>();
        if (suspects.size() == 1) {
            var seed = suspects.getFirst().seed();
            found.put(seed, LostSeed.result(seed, ALONE.formatted(death.getMessage())));
            return found;
        }
        suspects.forEach(options -> found.put(options.seed(), trial(options)));
        if (found.values().stream().noneMatch(LostSeed::is)) {
            var seed = suspects.getFirst().seed();
            found.put(seed, LostSeed.result(seed, NONE.formatted(seeds(suspects), death.getMessage())));
        }
        return found;
    }

    private RunResult trial(RunOptions options) {
        try {
            return alone.run(options);
        } catch (ProcessDied again) {
            return LostSeed.result(options.seed(),
                    TOGETHER.formatted(death.getMessage()) + "\nwhen the seed ran alone, its JVM "
                            + again.getMessage());
        }
    }

    private static String seeds(List<RunOptions> suspects) {
        return suspects.stream().map(options -> Long.toString(options.seed())).collect(Collectors.joining(", "));
    }
}
