package dev.detsim.runner.jvm;

import dev.detsim.ErrorHandlingError;
import dev.detsim.EscapeError;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.run.TrimmedFrames;
import dev.detsim.core.trace.ExceptionGraph;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.runner.jvm.launch.RelayedThrowable;
import dev.detsim.runner.sweep.FailureKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * An exception on its way to another JVM, with its causes and suppressed exceptions. They travel as a flat list, because serialization would
 * follow a chain recursively. The types of opentest4j arrive as they are, because the engine and IDEs look at them. Others become a
 * {@link RemoteThrowable}, whose class need not be loaded there.
 *
 * @param entries the exceptions in the order of an {@link ExceptionGraph}
 */
record Thrown(List<Entry> entries) implements Codec.Form {
    /** One exception of the list. */
    sealed interface Entry extends Codec.Part {
        /** Returns the exception, given those before it. */
        Throwable restore(List<Throwable> earlier);
    }

    /** An error of detsim that travels as it is. */
    record Refused(EscapeError error) implements Entry {
        @Override
        public Throwable restore(List<Throwable> earlier) {
            return error;
        }
    }

    /** A bug in error handling, from which its error is made again. */
    record Mishandled(HandlingBug bug) implements Entry {
        @Override
        public Throwable restore(List<Throwable> earlier) {
            return new ErrorHandlingError(bug);
        }
    }

    /**
     * The parts of any other exception.
     *
     * @param trimmed the frames that JUnit has removed
     * @param cause   an index, as are the elements of {@code suppressed} and {@code collected}
     */
    record Described(Texts texts, List<StackTraceElement> frames, List<StackTraceElement> trimmed, int cause,
            List<Integer> suppressed, List<Integer> collected) implements Entry {
        @Override
        public Throwable restore(List<Throwable> earlier) {
            var thrown = texts.bare();
            thrown.setStackTrace(frames.toArray(StackTraceElement[]::new));
            TrimmedFrames.learn(thrown, trimmed);
            if (cause != ExceptionGraph.NONE) {
                thrown.initCause(earlier.get(cause));
            }
            suppressed.stream().map(earlier::get).forEach(thrown::addSuppressed);
            if (thrown instanceof RemoteThrowable remote) {
                remote.setCollected(collected.stream().map(earlier::get).toArray(Throwable[]::new));
            }
            return thrown;
        }
    }

    /**
     * What an exception says.
     *
     * @param type     the name of its class
     * @param text     the result of {@code toString}
     * @param compared the expected and the actual value of an assertion, or nothing
     */
    record Texts(String type, String text, @Nullable String message, List<String> compared,
            FailureKind kind) implements Codec.Part {
        static Texts of(Throwable thrown) {
            return new Texts(StatedFailure.typeOf(thrown), thrown.toString(), RemoteThrowable.messageOf(thrown),
                    RelayedThrowable.compared(thrown), FailureKind.of(thrown));
        }

        Throwable bare() {
            if (type.equals(TestAbortedException.class.getName())) {
                return new TestAbortedException(message);
            }
            if (!type.equals(AssertionFailedError.class.getName())) {
                return new RemoteThrowable(type, text, message, kind);
            }
            return compared.isEmpty() ? new AssertionFailedError(message)
                    : new AssertionFailedError(message, compared.getFirst(), compared.getLast());
        }
    }

    static Thrown of(Throwable thrown) {
        var frames = new HashMap<StackTraceElement, StackTraceElement>();
        return new Thrown(ExceptionGraph.of(thrown, RemoteThrowable::collectedBy).stream()
                .map(node -> entry(node, frames)).toList());
    }

    /** The exceptions of a chain have most frames in common. Equal frames become one object, which is written only once. */
    private static Entry entry(ExceptionGraph.Node node, Map<StackTraceElement, StackTraceElement> frames) {
        var thrown = node.thrown();
        var bug = ErrorHandlingError.bugOf(thrown);
        if (bug.isPresent()) {
            return new Mishandled(bug.get());
        }
        return thrown instanceof EscapeError error ? new Refused(error)
                : new Described(Texts.of(thrown),
                        Stream.of(thrown.getStackTrace()).map(frame -> frames.computeIfAbsent(frame, _ -> frame))
                                .toList(),
                        List.copyOf(TrimmedFrames.of(thrown)), node.cause(), node.suppressed(), node.collected());
    }

    @Override
    public Object value() {
        var restored = new ArrayList<Throwable>();
        entries.forEach(entry -> restored.add(entry.restore(restored)));
        return restored.getLast();
    }
}
