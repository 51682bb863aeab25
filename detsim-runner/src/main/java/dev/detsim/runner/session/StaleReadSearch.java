package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.FailureReport;
import dev.detsim.runner.report.RaceNotice;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether the data races of a passing test can fail it, by running seeds with stale reads. */
final class StaleReadSearch {
    /** Enough to find, 19 times of 20, a failure that one seed in 17 shows. */
    private static final int MOST_SEEDS = 50;
    /** No further seed starts after this much CPU time. */
    private static final Duration BUDGET = Duration.ofSeconds(5);

    private final Trial trial;
    private final SeedProcess jvm;
    private final RaceRules stale;

    /** Creates a search in a JVM whose classes report their memory accesses. */
    StaleReadSearch(Trial trial, SeedProcess jvm) {
        this.trial = trial;
        this.jvm = jvm;
        stale = new RaceRules(RaceRules.Mode.STALE, trial.races().silent());
    }

    /** Runs consecutive seeds from the first one of the sweep, and returns the lines that state the result. */
    String run() {
        long deadline = jvm.cpuNanos() + BUDGET.toNanos();
        var unrelated = new ArrayList<Long>();
        int tried = 0;
        do {
            long seed = trial.plan().seeds().at(0) + tried++;
            try {
                var run = run(seed, stale);
                if (Tally.hasFailed(run)) {
                    if (!Tally.hasFailed(run(seed, trial.races()))) {
                        return RaceNotice.harmful(run, command(run));
                    }
                    unrelated.add(seed);
                }
            } catch (ProcessDied died) {
                return RaceNotice.undecided(seed, died);
            }
        } while (tried < MOST_SEEDS && jvm.cpuNanos() < deadline);
        return RaceNotice.notShownHarmful(tried, unrelated);
    }

    private RunResult run(long seed, RaceRules rules) throws ProcessDied {
        return jvm.run(trial.subject(), trial.plan().options(seed).shown(Printing.NOTHING).racing(rules));
    }

    private String command(RunResult run) {
        var settings = trial.settings().withRaces(stale);
        var date = Optional.of(trial.plan().options(run.seed()).plan().date()).filter(_ -> run.recording().dated());
        return new FailureReport(trial.around().tool(), trial.fingerprint(), settings, trial.around().replays())
                .command(new Failure(trial.subject(), run, Failure.Again.never(""), List.of(), date));
    }
}
