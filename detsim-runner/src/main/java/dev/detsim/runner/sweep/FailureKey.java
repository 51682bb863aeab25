package dev.detsim.runner.sweep;

import dev.detsim.RunResult;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.ProgramFrames;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies a failure within one build: two runs have the same failure if their keys are equal. {@link StatedFailure} is the looser form
 * that plans keep across edits.
 *
 * @param type    the class of the exception
 * @param line    the program's innermost frame; empty if there is none
 * @param pattern the first words of the message, without its values
 * @param cause   the key of the root cause
 */
public record FailureKey(String type, String line, String pattern, Optional<FailureKey> cause) {
    /** Maximum length of a chain of causes, which can form a cycle. */
    private static final int MOST_CAUSES = 16;
    private static final FailureKey NO_EXCEPTION = new FailureKey("", "", "", Optional.empty());

    /** Returns the key of an exception from this JVM or another. */
    public static FailureKey of(Throwable thrown) {
        return of(thrown, chain(thrown).skip(1).reduce((_, root) -> root).map(root -> of(root, Optional.empty())));
    }

    /** Returns the key of a run's failure. */
    public static FailureKey of(RunResult run) {
        return run.failure().map(FailureKey::of).orElse(NO_EXCEPTION);
    }

    /** Where a run is when its time ends is a matter of chance. */
    private static FailureKey of(Throwable thrown, Optional<FailureKey> cause) {
        var line = ProgramFrames.withCauses(thrown).findFirst()
                .filter(_ -> FailureKind.of(thrown) != FailureKind.TIME_LIMIT)
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber());
        return new FailureKey(StatedFailure.typeOf(thrown), line.orElse(""), StatedFailure.patternOf(thrown), cause);
    }

    /** Returns whether two exceptions are the same failure. */
    public static boolean areSame(Throwable one, Throwable other) {
        return of(one).equals(of(other));
    }

    /** Returns an exception, followed by its causes. */
    public static Stream<Throwable> chain(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
    }

    /** Returns the key for comparing runs with different inputs, which a message may quote. */
    public FailureKey withoutMessages() {
        return new FailureKey(type, line, "", cause.map(FailureKey::withoutMessages));
    }
}
