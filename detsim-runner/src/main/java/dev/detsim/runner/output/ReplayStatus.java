package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.OverflowNotice;
import dev.detsim.runner.sweep.LostSeed;
import java.util.Optional;

/** The lines of a failure report that say whether the seed produced the same run again. */
final class ReplayStatus {
    private ReplayStatus() {
    }

    /** Returns the warning for a replay that diverged; it shows at most {@code frames} frames of each run. */
    static Optional<String> divergence(Explanation explanation, int frames) {
        var first = explanation.first();
        return explanation.replay().run().filter(_ -> !explanation.isDeterministic())
                .map(replay -> """
                        DOES NOT REPRODUCE: seed %d diverged when it was replayed %s. The failure is real, and this report describes the run that \
                        failed. %s
                          first run: %s
                          replay:    %s
                        %s"""
                        .formatted(first.seed(), where(explanation), cause(first), outcome(first), outcome(replay),
                                Parting.of(explanation.replay().divergence(), first, replay, frames))
                        + explanation.replay().repetition().map(
                                _ -> "\nThe failure repeats in the JVM of the sweep, so it depends on that JVM's state.")
                                .orElse(""));
    }

    private static String cause(RunResult run) {
        return OverflowNotice.of(run).isPresent() ? "The likely cause is the depth of the stack overflow."
                : ReplayRisks.of(run).isPresent() ? "The likely cause is named above."
                        : "Something that detsim does not control affected the run. That is a bug in detsim, unless your code leaves the simulation.";
    }

    /** Returns the line with the result of the replay and the identity of the run. */
    static String line(Explanation explanation) {
        var replay = explanation.replay().run();
        if (explanation.failure().isLost()) {
            return "Replay: " + replay.map(run -> explanation.isDeterministic()
                    ? "its JVM ended again: " + Failure.headline(run) : "diverged")
                    .orElseGet(() -> skipped(explanation));
        }
        var status = replay.isEmpty() ? skipped(explanation)
                : explanation.isDeterministic() ? "verified " + where(explanation) : "diverged";
        var original = Failure.headline(explanation.first());
        return "Replay: %s (%s)%s".formatted(status, identity(explanation.shown()),
                original.equals(Failure.headline(explanation.shown())) ? ""
                        : "; the first run's message was: " + original);
    }

    private static String skipped(Explanation explanation) {
        return "not verified" + explanation.replay().remark().map(reason -> ", because " + reason).orElse("");
    }

    private static String where(Explanation explanation) {
        return explanation.replay().remark().map(reason -> "in the same JVM, because " + reason)
                .orElse("in a fresh JVM");
    }

    /** Returns when and how a run ended. */
    static String outcome(RunResult run) {
        return (LostSeed.is(run) ? "" : identity(run) + ": ") + Failure.headline(run);
    }

    private static String identity(RunResult run) {
        return "step %s, virtual time %s, trace hash %s".formatted(Figures.count(run.steps()),
                Timeline.time(run.nanos(), run.nanos()), Figures.hash(run.hash()));
    }
}
