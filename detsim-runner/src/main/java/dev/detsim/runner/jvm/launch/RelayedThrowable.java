package dev.detsim.runner.jvm.launch;

import dev.detsim.core.secret.Secrets;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * An exception on its way to a JVM that may be too old to load its class. It keeps what build tools and IDEs show.
 *
 * @param text     the result of {@code toString}, masked by the JVM that has thrown it
 * @param printed  the output of {@code printStackTrace}
 * @param compared the expected and the actual value of an assertion, or nothing
 */
public record RelayedThrowable(Kind kind, @Nullable String message, String text, String printed, List<String> compared,
        List<StackTraceElement> frames, @Nullable RelayedThrowable cause) implements Serializable {
    /** Maximum number of causes; causes can form a cycle. */
    private static final int MAX_DEPTH = 10;

    /** The outcomes that test frameworks tell apart by an exception's class. */
    public enum Kind {
        ABORTED, ASSERTION, OTHER
    }

    /** Describes an exception. For the result of {@link #toThrowable}, it returns the description that it was made from. */
    public static RelayedThrowable of(Throwable thrown) {
        return thrown instanceof SimulationFailure failure ? failure.original
                : thrown instanceof SimulationException exception ? exception.original : of(thrown, MAX_DEPTH);
    }

    /** Returns whether an exception stands for one of another JVM. */
    static boolean isRelayed(Throwable thrown) {
        return thrown instanceof SimulationFailure || thrown instanceof SimulationException;
    }

    private static RelayedThrowable of(Throwable thrown, int depth) {
        var kind = thrown instanceof TestAbortedException ? Kind.ABORTED
                : thrown instanceof AssertionError ? Kind.ASSERTION : Kind.OTHER;
        var printed = new StringWriter();
        thrown.printStackTrace(new PrintWriter(printed));
        var cause = thrown.getCause();
        return new RelayedThrowable(kind, thrown.getMessage(), Secrets.mask(thrown.toString()), printed.toString(),
                compared(thrown), List.of(thrown.getStackTrace()),
                cause == null || depth == 0 ? null : of(cause, depth - 1));
    }

    /** Returns the expected and the actual value of an assertion, or nothing. */
    public static List<String> compared(Throwable thrown) {
        return thrown instanceof AssertionFailedError error && error.isExpectedDefined() && error.isActualDefined()
                ? Stream.of(error.getExpected(), error.getActual())
                        .map(value -> String.valueOf(value.getStringRepresentation())).toList()
                : List.of();
    }

    /** Returns an exception that looks like the original. */
    public Throwable toThrowable() {
        var inner = cause == null ? null : cause.toThrowable();
        var thrown = switch (kind) {
            case ABORTED -> new TestAbortedException(message, inner);
            case ASSERTION -> compared.isEmpty() ? new SimulationFailure(this, inner)
                    : new SimulationFailure(this, compared.get(0), compared.get(1), inner);
            case OTHER -> new SimulationException(this, inner);
        };
        thrown.setStackTrace(frames.toArray(StackTraceElement[]::new));
        return thrown;
    }

    /** Looks like the assertion error that it stands for. */
    @SuppressWarnings("OverrideThrowableToString")
    private static final class SimulationFailure extends AssertionFailedError {
        private static final long serialVersionUID = 1L;
        private final RelayedThrowable original;

        SimulationFailure(RelayedThrowable original, @Nullable Throwable cause) {
            super(original.message, cause);
            this.original = original;
        }

        SimulationFailure(RelayedThrowable original, String expected, String actual, @Nullable Throwable cause) {
            super(original.message, expected, actual, cause);
            this.original = original;
        }

        @Override
        public void printStackTrace(PrintStream out) {
            out.print(original.printed);
        }

        @Override
        public void printStackTrace(PrintWriter out) {
            out.print(original.printed);
        }

        @Override
        public String toString() {
            return original.text;
        }
    }

    /** Looks like any other exception that it stands for. */
    @SuppressWarnings("OverrideThrowableToString")
    private static final class SimulationException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final RelayedThrowable original;

        SimulationException(RelayedThrowable original, @Nullable Throwable cause) {
            super(original.message, cause);
            this.original = original;
        }

        @Override
        public String toString() {
            return original.text;
        }
    }
}
