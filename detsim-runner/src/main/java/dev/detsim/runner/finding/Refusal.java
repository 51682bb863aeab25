package dev.detsim.runner.finding;

import dev.detsim.runner.common.Subject;
import java.util.Optional;

/**
 * The reason why plain tests have to run without simulation. It is no failure.
 *
 * @param part the tests that it applies to; empty if it applies to the whole class
 */
public record Refusal(String reason, Optional<Subject> part, Kind kind) {
    /** The kinds of reasons. */
    public enum Kind {
        /** A call that is not simulated. */
        CALL,
        /** A limit of the simulation. */
        LIMIT,
        /** The test waits for the collection of an object that the agent keeps even outside a simulation, or is too slow with the agent. */
        AGENT,
        /** An upgrade of a build plugin. */
        UPGRADE;

        /** Returns whether the tests need another JVM, with the project's own JDK and libraries and without the agent. */
        public boolean needsProjectJvm() {
            return this == AGENT || this == UPGRADE;
        }
    }

    /** Creates the refusal of a call. */
    public Refusal(String reason, Optional<Subject> part) {
        this(reason, part, Kind.CALL);
    }

    /** Returns whether a test has to run without simulation. */
    public boolean appliesTo(String test) {
        return part.map(tests -> tests.includes(test)).orElse(true);
    }
}
