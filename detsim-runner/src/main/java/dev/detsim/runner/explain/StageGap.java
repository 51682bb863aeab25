package dev.detsim.runner.explain;

/**
 * The reason why a stage of an explanation is incomplete.
 *
 * @param text the reason in words that complete "because"
 */
public record StageGap(Stage stage, Reason reason, String text) {
    /** The kinds of reasons. */
    public enum Reason {
        /** The user has asked for one seed, which is not shrunk. */
        SINGLE_SEED,
        /** The stage cannot run for this failure. */
        SKIPPED,
        /** The CPU time of {@code detsim.explain}, or the stage's part of it, is used up. */
        OUT_OF_TIME,
        /** The real time of {@code detsim.budget} is used up. */
        OUT_OF_BUDGET,
        /** An experiment has had no result for another reason, such as the death of its JVM. */
        NO_RESULT,
        /** detsim itself has failed. */
        ERROR
    }

    /** Returns whether the stage was not attempted. */
    public boolean isSkipped() {
        return reason == Reason.SINGLE_SEED || reason == Reason.SKIPPED;
    }

    /** Returns whether more time would close the gap. */
    public boolean isLackOfTime() {
        return reason == Reason.OUT_OF_TIME || reason == Reason.OUT_OF_BUDGET;
    }
}
