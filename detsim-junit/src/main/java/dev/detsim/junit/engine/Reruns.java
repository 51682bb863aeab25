package dev.detsim.junit.engine;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureFiles;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The second runs of the failing seeds of a sweep: one for each seed, however many tests it has failed. */
final class Reruns {
    private static final String AGAIN = "detsim: %s: replaying seed %d";
    private static final String HUNT = "a flaky-test search spends its time on other seeds";

    private final Trial trial;
    private final Rerun rerun;
    private final RunFiles files;
    private final boolean isHunt;
    private final Map<Long, Again> done = new HashMap<>();

    Reruns(Trial trial, Rerun rerun, RunFiles files, boolean isHunt) {
        this.trial = trial;
        this.rerun = rerun;
        this.files = files;
        this.isHunt = isHunt;
    }

    /** Runs a seed again that is reported for failing these tests. Saves what the seed printed at once, because the report takes a while. */
    Again of(RunResult first, Set<String> tests) {
        return done.computeIfAbsent(first.seed(), _ -> {
            var console = trial.around().console();
            var printed = first.recording().printed();
            if (!printed.isEmpty()
                    && !FailureFiles.of(trial.around().replays(), trial.subject(), first.seed(), Again.WHOLE)
                            .map(failed -> failed.saveOutput(printed)).orElse(false)) {
                printed.forEach(piece -> piece.to(console.out(), console.err()));
            }
            console.err().println(AGAIN.formatted(trial.subject().spoken(), first.seed()));
            return isHunt ? rerun.here(first, files, HUNT) : rerun.of(first, tests, files);
        });
    }
}
