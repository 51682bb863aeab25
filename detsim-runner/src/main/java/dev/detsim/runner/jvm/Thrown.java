package dev.detsim.runner.jvm;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.run.TrimmedFrames;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;
import org.opentest4j.ValueWrapper;

/**
 * An exception on its way to another JVM. The types of opentest4j come out as they went in, since engine and IDEs look at
 * them; others become a {@link RemoteThrowable}, whose class need not be loaded there. Causes and what was suppressed travel in
 * the same way; where they form a circle, it is cut.
 *
 * @param type     the name of its class
 * @param text     what {@code toString} says
 * @param message  its message
 * @param compared the expected and the actual value; null if it compared none
 * @param around   where it was thrown, and what belongs to it
 * @param kind     its kind; null in a result file that was written before kinds were stored
 */
record Thrown(String type, String text, @Nullable String message, @Nullable Compared compared, Around around,
        @Nullable FailureKind kind)
        implements
            Codec.Form {
    /** Two values, as texts. */
    record Compared(String expected, String actual) implements Codec.Part {
    }

    /** Stack, cause, what was suppressed, collected failures and trimmed frames. The last two are null in an older result file. */
    record Around(StackTraceElement[] frames, @Nullable Throwable cause, Throwable[] suppressed,
            Throwable @Nullable [] collected, StackTraceElement @Nullable [] trimmed) implements Codec.Part {
    }

    static Thrown of(Throwable thrown) {
        return new Thrown(StatedFailure.typeOf(thrown), thrown.toString(), RemoteThrowable.messageOf(thrown),
                compared(thrown), new Around(thrown.getStackTrace(), thrown.getCause(), thrown.getSuppressed(),
                        RemoteThrowable.collectedBy(thrown).toArray(Throwable[]::new),
                        TrimmedFrames.of(thrown).toArray(StackTraceElement[]::new)),
                FailureKind.of(thrown));
    }

    private static @Nullable Compared compared(Throwable thrown) {
        return thrown instanceof AssertionFailedError error && error.isExpectedDefined() && error.isActualDefined()
                ? new Compared(shown(error.getExpected()), shown(error.getActual())) : null;
    }

    private static String shown(ValueWrapper value) {
        return String.valueOf(value.getStringRepresentation());
    }

    @Override
    public Object value() {
        var thrown = bare();
        thrown.setStackTrace(around.frames);
        if (around.trimmed != null) {
            TrimmedFrames.learn(thrown, List.of(around.trimmed));
        }
        if (around.cause != null) {
            thrown.initCause(around.cause);
        }
        Stream.of(around.suppressed).flatMap(Stream::ofNullable).forEach(thrown::addSuppressed);
        if (thrown instanceof RemoteThrowable remote && around.collected != null) {
            remote.setCollected(around.collected);
        }
        return thrown;
    }

    private Throwable bare() {
        if (type.equals(TestAbortedException.class.getName())) {
            return new TestAbortedException(message);
        }
        if (!type.equals(AssertionFailedError.class.getName())) {
            return new RemoteThrowable(type, text, message, kind == null ? FailureKind.ofClassName(type) : kind);
        }
        return compared == null ? new AssertionFailedError(message)
                : new AssertionFailedError(message, compared.expected, compared.actual);
    }
}
