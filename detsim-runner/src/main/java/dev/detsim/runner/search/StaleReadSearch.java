package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.RaceNotice;
import dev.detsim.runner.finding.ReproduceCommand;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Overruns;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds out whether the data races of a passing test can fail it, by running seeds with stale reads. */
final class StaleReadSearch {
    /** Enough to find, 19 times of 20, a failure that one seed in 17 shows. */
    private static final int MOST_SEEDS = 50;
    /** The factor by which a seed is slower in the detector's JVM. */
    private static final int SLOWDOWN = 10;

    private final Runs runs;
    private final Trial trial;
    private final DetectorRuns detector;
    private final RaceRules stale;
    private final Duration usual;
    private int passed;
    /** The lines about the seed that has ended the search. */
    private Optional<String> result = Optional.empty();
    private boolean failsAnyway;

    /** Creates a search in a JVM whose classes report their memory accesses, given the time that a seed has taken in the sweep. */
    StaleReadSearch(Runs runs, Trial trial, DetectorRuns detector, Duration usual) {
        this.usual = usual;
        this.runs = runs;
        this.trial = trial;
        this.detector = detector;
        stale = new RaceRules(RaceRules.Mode.STALE, trial.races().silent());
    }

    /**
     * Runs at most so many consecutive seeds from the first one of the sweep, and returns the lines that state the result. The test has not asked for stale
     * reads, so they cannot fail it. A seed that fails without them does, and ends the search without such lines.
     */
    Optional<String> run(long most) {
        long first = trial.plan().seeds().at(0);
        var seeds = IntStream.range(0, (int) Math.min(most, MOST_SEEDS)).mapToObj(i -> withStaleReads(first + i))
                .toList();
        if (seeds.isEmpty()) {
            return Optional.of(RaceNotice.staleReadsNotTried());
        }
        try {
            var _ = detector.runAll(seeds, index -> index == 0 || !runs.deadline().isOver(), this::passes,
                    () -> "stale reads: %d of %s".formatted(passed, Figures.count(seeds.size(), "seed")));
        } catch (ProcessDied died) {
            return Optional.of(RaceNotice.undecided(first + passed, String.valueOf(died.getMessage())));
        }
        return failsAnyway ? Optional.empty() : result.or(() -> Optional.of(RaceNotice.notShownHarmful(passed)));
    }

    private RunOptions options(long seed) {
        return trial.plan().options(seed).shown(Printing.NOTHING);
    }

    /** A stale read can make a loop endless, so the run is cut off like one that starts at the end of its budget. */
    private RunOptions withStaleReads(long seed) {
        return Overruns.limited(options(seed).racing(stale), Deadline.after(Duration.ZERO, () -> 0),
                usual.multipliedBy(SLOWDOWN));
    }

    private boolean passes(RunOptions options, RunResult run) throws ProcessDied {
        var outcome = runs.classify(options, run);
        if (outcome.kind() == RunOutcome.Kind.CUT_OFF) {
            result = Optional.of(
                    RaceNotice.undecided(run.seed(), "it took too long. To repeat it: " + command(outcome.run())));
        } else if (outcome.hasFailed()) {
            failsAnyway = failsWithoutStaleReads(options(run.seed()));
            result = Optional.of(RaceNotice.harmful(outcome.run(), command(outcome.run())));
        } else {
            passed++;
        }
        return result.isEmpty();
    }

    /** The detector's overhead alone can trigger the watchdog, and it computes some caches twice. A JVM without it decides about such a seed. */
    private boolean failsWithoutStaleReads(RunOptions options) throws ProcessDied {
        var run = detector.run(options.racing(trial.races()));
        boolean isAltered = Sweep.isStuck(run) || !run.recording().evidence().recomputed().isEmpty();
        return (isAltered ? runs.run(options, 0, _ -> new Occurrence.Seed(options.plan()))
                : runs.addSeed(options, run)).hasFailed();
    }

    private String command(RunResult run) {
        var tool = trial.around().tool();
        return ReproduceCommand.of(tool, trial.fingerprint(), trial.settings().withRaces(stale),
                Failure.of(trial, run, List.of())) + ReproduceCommand.advice(tool);
    }
}
