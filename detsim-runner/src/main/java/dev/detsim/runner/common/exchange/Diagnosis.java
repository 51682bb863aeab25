package dev.detsim.runner.common.exchange;

import java.util.List;

/**
 * What experiments have shown a failure to depend on.
 *
 * @param delayNanos the total length of the delays that it needs
 * @param text       the same in words, such as {@code needs a delay (2 ms at Cache.load(Cache.java:7))}
 */
public record Diagnosis(Category category, long delayNanos, String text) {
    /** Returns a copy that names the tests that ran first, if there are any. */
    public Diagnosis after(List<String> tests) {
        return tests.isEmpty() ? this
                : new Diagnosis(category, delayNanos, text + ", after " + String.join(", ", tests));
    }

    /** The classes of failures, from the most to the least likely to be a bug that users meet. */
    public enum Category {
        /** The order of threads decides, without any injected delay. */
        THREAD_SWITCH("needs only a thread switch"),
        /** A node, link or disk has to fail. */
        FAULT("needs an injected fault"),
        /** A thread has to be slow. */
        DELAY("needs a delay"),
        /** The test relies on a thread being slow, as it usually is on a plain JVM. */
        TIMING("races with another thread or the clock"),
        /** A wait has no loop around it. */
        WAKEUP("needs a spurious wakeup"),
        /** Other tests decide, through the state that they leave. */
        TEST_ORDER("depends on test order"),
        /** Some seeds fail and others pass, although none is preempted or delayed. */
        INPUTS("depends on the seed's random values, clock or processor count"),
        /** The experiments did not run, or had no clear result. */
        UNKNOWN("not classified"),
        /** No seed passes, but a plain JVM does, and no experiment has found a limit of the simulation. */
        SIMULATION_ONLY("fails only in a simulation"),
        /** The test is broken. */
        PLAIN_JVM("fails on a plain JVM too");

        private final String text;

        Category(String text) {
            this.text = text;
        }

        /** Returns whether failures of this class need no preemption, delay or fault, and were compared with a plain JVM. */
        public boolean needsNoTrigger() {
            return this == TEST_ORDER || this == SIMULATION_ONLY || this == PLAIN_JVM;
        }

        /** Returns a diagnosis without details. */
        public Diagnosis alone() {
            return new Diagnosis(this, 0, text);
        }

        /** Returns a diagnosis with details. */
        public Diagnosis with(String details) {
            return new Diagnosis(this, 0, text + ": " + details);
        }

        /** Returns a diagnosis with the length of the delays that it needs. */
        public Diagnosis lasting(long nanos, String length) {
            return new Diagnosis(this, nanos, text + " (" + length + ")");
        }
    }
}
