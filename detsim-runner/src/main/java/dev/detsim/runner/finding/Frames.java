package dev.detsim.runner.finding;

import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.ExceptionGraph;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.ShownThrowable;
import dev.detsim.runner.common.Plain;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stack traces as a user wants them: without the frames of detsim and of the JDK's machinery under it. */
public final class Frames {
    private static final int SHOWN = 5;
    private static final int MOST_CAUSES = 100;

    private Frames() {
    }

    /**
     * Returns a few lines with the program's innermost frames in an exception, and its root cause if that says more. If the innermost frames
     * belong to libraries, the user's own frame follows them.
     */
    static List<String> brief(Throwable failure, int most, OwnFrames own) {
        var lines = new ArrayList<>(at(ProgramFrames.of(failure), most, own));
        var root = CauseChain.root(failure);
        boolean isOfWorkload = Arrays.stream(root.getStackTrace()).limit(1)
                .anyMatch(frame -> frame.getClassName().startsWith("dev.detsim.workload."));
        if (!isOfWorkload && (!Arrays.equals(root.getStackTrace(), failure.getStackTrace())
                || !failure.toString().contains(root.toString()))) {
            lines.add("caused by " + Plain.line(root.toString().strip().lines().findFirst().orElse("")));
            lines.addAll(at(isOurs(root) ? Arrays.stream(root.getStackTrace()) : ProgramFrames.of(root), most, own));
        }
        if (own.innermost(Stream.concat(ProgramFrames.of(failure), ProgramFrames.of(root))).isEmpty()) {
            ownFrame(failure, own).ifPresent(frame -> lines.add("wrapped at " + Location.original(frame)));
        }
        return lines;
    }

    private static List<String> at(Stream<StackTraceElement> frames, int most, OwnFrames own) {
        var all = frames.filter(frame -> !ProgramFrames.isOfProgram(frame) || Location.isShown(frame)).toList();
        var first = all.stream().limit(most).toList();
        return Stream.concat(first.stream().map(frame -> "at " + Location.original(frame)),
                own.missingFrom(first, all.stream()).stream()
                        .map(frame -> (all.indexOf(frame) > most ? "… at " : "at ") + Location.original(frame)))
                .toList();
    }

    /** Returns the innermost frame of the project's own classes, in an exception or else in its causes. */
    private static Optional<StackTraceElement> ownFrame(Throwable failure, OwnFrames own) {
        return own.innermost(CauseChain.first(failure, MOST_CAUSES).flatMap(ProgramFrames::of));
    }

    /** Returns the whole stack trace, with causes and suppressed exceptions. */
    public static String stackTrace(Throwable failure) {
        var text = new StringWriter();
        ShownThrowable.of(failure).printStackTrace(new PrintWriter(text));
        return text.toString().indent(2).stripTrailing();
    }

    /** The innermost frame of the user's code, of the exception or else of its causes; empty if none has any. */
    public static Optional<StackTraceElement> origin(Throwable failure) {
        return ofProgram(failure).findFirst();
    }

    /** Does the same, but prefers a frame of the project's own classes to those of libraries. */
    public static Optional<StackTraceElement> origin(Throwable failure, OwnFrames own) {
        return ownFrame(failure, own).or(() -> origin(failure));
    }

    /** All frames of the user's code, of the exception and then of its causes. */
    static Stream<StackTraceElement> ofProgram(Throwable failure) {
        return ProgramFrames.withCauses(failure);
    }

    /** The innermost frames of the user's code. */
    public static List<String> innermost(Throwable thrown) {
        return ProgramFrames.of(thrown).limit(SHOWN).map(StackTraceElement::toString).toList();
    }

    /** Whether no code of the user had a part in it: something of detsim itself has failed. */
    private static boolean isOurs(Throwable thrown) {
        return ProgramFrames.of(thrown).findAny().isEmpty();
    }

    /** Takes our frames out of the exception, its causes and what it suppressed. */
    public static void prune(Throwable failure) {
        ExceptionGraph.of(failure).forEach(node -> node.thrown().setStackTrace(pruned(node.thrown())));
    }

    /**
     * A trace that is all ours stays as it is: there is nothing else to look at. The failure of a workload keeps its first frame, on which its
     * baseline entries depend.
     */
    private static StackTraceElement[] pruned(Throwable failure) {
        var frames = failure.getStackTrace();
        var users = Arrays.stream(frames).filter(frame -> !ProgramFrames.isDetsim(frame)).toList();
        int kept = ProgramFrames.isAnomaly(failure) || ProgramFrames.isTooFewOperations(failure) ? 1 : 0;
        return users.isEmpty() ? frames
                : Stream.concat(Arrays.stream(frames, 0, kept), users.stream()).toArray(StackTraceElement[]::new);
    }
}
