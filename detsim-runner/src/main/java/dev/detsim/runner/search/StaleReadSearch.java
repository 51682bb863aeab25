package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.executor.Overruns;
import dev.detsim.runner.executor.RunOutcome;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.report.FailureReport;
import dev.detsim.runner.report.RaceNotice;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.Sweep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out whether the data races of a passing test can fail it, by running seeds with stale reads. */
final class StaleReadSearch {
    /** Enough to find, 19 times of 20, a failure that one seed in 17 shows. */
    private static final int MOST_SEEDS = 50;
    /** No further seed starts after this much CPU time. */
    private static final Duration BUDGET = Duration.ofSeconds(5);

    /** The factor by which a seed is slower in the detector's JVM. */
    private static final int SLOWDOWN = 2;

    private final Runs runs;
    private final Trial trial;
    private final SeedProcess jvm;
    private final RaceRules stale;
    private final Duration usual;

    /** Creates a search in a JVM whose classes report their memory accesses, given the time that a seed has taken in the sweep. */
    StaleReadSearch(Runs runs, Trial trial, SeedProcess jvm, Duration usual) {
        this.usual = usual;
        this.runs = runs;
        this.trial = trial;
        this.jvm = jvm;
        stale = new RaceRules(RaceRules.Mode.STALE, trial.races().silent());
    }

    /**
     * Runs consecutive seeds from the first one of the sweep, and returns the lines that state the result. The test has not asked for stale
     * reads, so they cannot fail it. A seed that fails without them does, and ends the search without such lines.
     */
    Optional<String> run() {
        var deadline = Deadline.after(BUDGET, jvm::cpuNanos);
        int tried = 0;
        do {
            long seed = trial.plan().seeds().at(0) + tried++;
            var options = trial.plan().options(seed).shown(Printing.NOTHING);
            try {
                // A stale read can make a loop endless.
                var limited = Overruns.limited(options.racing(stale), deadline, usual.multipliedBy(SLOWDOWN));
                var outcome = runs.classify(limited, jvm.run(trial.subject(), limited));
                if (outcome.kind() == RunOutcome.Kind.CUT_OFF) {
                    return Optional.of(
                            RaceNotice.undecided(seed, "it took too long. To repeat it: " + command(outcome.run())));
                } else if (outcome.hasFailed()) {
                    return failsWithoutStaleReads(options) ? Optional.empty()
                            : Optional.of(RaceNotice.harmful(outcome.run(), command(outcome.run())));
                }
            } catch (ProcessDied died) {
                return Optional.of(RaceNotice.undecided(seed, String.valueOf(died.getMessage())));
            }
        } while (tried < MOST_SEEDS && !deadline.isOver() && !runs.deadline().isOver());
        return Optional.of(RaceNotice.notShownHarmful(tried));
    }

    /** The detector's overhead alone can trigger the watchdog, and it computes some caches twice. A JVM without it decides about such a seed. */
    private boolean failsWithoutStaleReads(RunOptions options) throws ProcessDied {
        var run = jvm.run(trial.subject(), options.racing(trial.races()));
        boolean isAltered = Sweep.isStuck(run) || !run.recording().evidence().recomputed().isEmpty();
        return (isAltered ? runs.run(options, 0, _ -> new Occurrence.Seed(options.plan()))
                : runs.addSeed(options, run)).hasFailed();
    }

    private String command(RunResult run) {
        var settings = trial.settings().withRaces(stale);

        return new FailureReport(trial.around().tool(), trial.fingerprint(), settings, trial.around().replays())
                .commandWithAdvice(trial.failure(run, List.of()));
    }
}
