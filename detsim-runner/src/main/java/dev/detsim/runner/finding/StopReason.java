package dev.detsim.runner.finding;

/** Why a check has ended. The JSON report has the text of each constant. */
public enum StopReason {
    /** It has done all that was asked for. */
    COMPLETE("complete"),
    /** It has found a failure. */
    FAILED("found a failure"),
    /** Its time is used up. */
    OUT_OF_TIME("out of time"),
    /** Its time is used up, and a run that was still going on has no verdict. */
    CUT_OFF("cut off"),
    /** Some of its runs needed something that is not simulated. */
    REFUSED("not simulated"),
    /** The test run was canceled or interrupted. */
    CANCELED("canceled"),
    /** detsim itself has failed. */
    ERROR("ended with an error"),
    /** It has tested nothing. */
    NOT_RUN("not run");

    private final String text;

    StopReason(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
