package dev.detsim;

import dev.detsim.core.trace.HandlingBug;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A finding of {@code detsim.enumerate=error-handling}: the main code has mishandled an injected I/O error. The only frame of its stack trace
 * is the place of the bug.
 */
public final class ErrorHandlingError extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable HandlingBug bug;

    /** Creates the error of a bug. */
    public ErrorHandlingError(HandlingBug bug) {
        super(bug.message(), null);
        this.bug = bug;
        setStackTrace(new StackTraceElement[] {bug.place()});
    }

    /** Returns the bug that an exception stands for; empty for any other failure. */
    public static Optional<HandlingBug> bugOf(Throwable thrown) {
        return thrown instanceof ErrorHandlingError error ? Optional.ofNullable(error.bug) : Optional.empty();
    }
}
