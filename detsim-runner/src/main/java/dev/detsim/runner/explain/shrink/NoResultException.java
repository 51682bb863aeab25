package dev.detsim.runner.explain.shrink;

import java.util.Optional;
import java.util.function.Supplier;

/** An experiment has no result, for example because its time is over or its JVM has died. Nothing may be concluded from it. */
public final class NoResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message completes the word "because". */
    public NoResultException(String reason) {
        super(reason, null, false, false);
    }

    /** Returns the result of an experiment that its stage can do without; empty if it has none. */
    public static <T> Optional<T> orEmpty(Supplier<T> experiment) {
        try {
            return Optional.of(experiment.get());
        } catch (NoResultException e) {
            return Optional.empty();
        }
    }
}
