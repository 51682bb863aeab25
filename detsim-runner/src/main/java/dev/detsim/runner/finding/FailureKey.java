package dev.detsim.runner.finding;

import java.util.List;
import java.util.Optional;

/**
 * Identifies a failure within one build: two runs have the same failure if their keys are equal. Only {@link FailureIdentity} creates keys.
 *
 * @param type    the class of the exception
 * @param lines   the program's innermost frame, followed by the callers that tell failures apart; empty if there is none
 * @param pattern the first words of the message, without its values
 * @param cause   the key of the root cause
 * @param servers the reasons why nodes were out of service, sorted
 */
public record FailureKey(String type, List<String> lines, String pattern, Optional<FailureKey> cause,
        List<String> servers) {
    /** Creates the key of an exception alone. */
    public FailureKey(String type, List<String> lines, String pattern, Optional<FailureKey> cause) {
        this(type, lines, pattern, cause, List.of());
    }

    /** Returns the key for comparing runs whose messages may quote other inputs, or another machine. */
    public FailureKey withoutMessages() {
        return new FailureKey(type, lines, "", cause.map(FailureKey::withoutMessages));
    }

    /** Returns the key of the root cause without its callers, which is equal for different tests; empty if it has no line. */
    public Optional<FailureKey> origin() {
        var root = cause.orElse(this);
        return root.lines.stream().findFirst()
                .map(line -> new FailureKey(root.type, List.of(line), root.pattern, Optional.empty()));
    }
}
