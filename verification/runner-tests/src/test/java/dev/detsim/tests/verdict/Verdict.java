package dev.detsim.tests.verdict;

/** The true result of a test, and its names in JUnit and in the JSON report. */
enum Verdict {
    PASSED("SUCCESSFUL", "passed"),
    FAILED("FAILED", "failed"),
    ABORTED("ABORTED", "aborted"),
    /** The test falls back to a run without simulation, and passes there. */
    NOT_SIMULATED("SUCCESSFUL", "not simulated");

    final String junit;
    final String json;

    Verdict(String junit, String json) {
        this.junit = junit;
        this.json = json;
    }
}
