package dev.detsim.tests.runner;

/** Stands in for a user's test class in reports. */
public final class Samples {
    private Samples() {
    }

    /** A nested test class, whose name needs quoting in a shell. */
    public static final class Outcomes {
        private Outcomes() {
        }
    }
}
