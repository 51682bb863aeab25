package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.runner.jvm.Divergence;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The second run of a failure.
 *
 * @param run        its result; empty if the failure was not replayed
 * @param remark     the reason why it did not run in a fresh JVM
 * @param divergence its first difference from the first run, if that was found
 * @param repetition if it has diverged, a run in the JVM of the sweep that has not
 */
public record Replay(Optional<RunResult> run, Optional<String> remark, Optional<Divergence> divergence,
        Optional<RunResult> repetition) {

    /** Returns a replay in a fresh JVM. */
    public static Replay inFreshJvm(RunResult run, Optional<Divergence> divergence) {
        return new Replay(Optional.of(run), Optional.empty(), divergence, Optional.empty());
    }

    /** Returns a replay in the JVM of the sweep. */
    public static Replay here(RunResult run, String remark, Optional<Divergence> divergence) {
        return new Replay(Optional.of(run), Optional.of(remark), divergence, Optional.empty());
    }

    /** Returns the absence of a replay. */
    public static Replay never(String remark) {
        return new Replay(Optional.empty(), Optional.of(remark), Optional.empty(), Optional.empty());
    }

    /** Returns a copy with a repetition. */
    public Replay repeatedBy(Optional<RunResult> third) {
        return new Replay(run, remark, divergence, third);
    }

    /** Returns a copy with another view of each run. */
    public Replay map(UnaryOperator<RunResult> view) {
        return new Replay(run.map(view), remark, divergence, repetition.map(view));
    }
}
