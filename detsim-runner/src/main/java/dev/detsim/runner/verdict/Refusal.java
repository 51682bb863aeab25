package dev.detsim.runner.verdict;

import dev.detsim.runner.sweep.Subject;
import java.util.Optional;

/**
 * The reason why plain tests have to run without simulation. It is no failure.
 *
 * @param part the tests that it applies to; empty if it applies to the whole class
 */
public record Refusal(String reason, Optional<Subject> part) {
    /** Returns whether a test has to run without simulation. */
    public boolean appliesTo(String test) {
        return part.map(tests -> tests.includes(test)).orElse(true);
    }
}
