package dev.detsim.runner.report;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stack traces as a user wants them: without the frames of detsim and of the JDK's machinery under it. */
final class Frames {
    /** The API and the modules; code under test lives in dev.detsim.tests and dev.detsim.samples. */
    private static final Pattern OURS =
            Pattern.compile("dev\\.detsim\\.([A-Z].*|(api|core|net|fs|natives|check|runner|junit|agent)\\..*)"
                    + "|java\\.lang\\.Detsim.*"
                    + "|java\\.lang\\.VirtualThread.*"
                    + "|java\\.lang\\.reflect\\..*"
                    + "|jdk\\.internal\\.(reflect|vm)\\..*");

    /** What is not the user's in a trace without those: the JDK, and what tests assert with. */
    private static final Pattern LIBRARIES =
            Pattern.compile("(java|jdk|kotlin\\.test|com\\.google\\.common\\.truth"
                    + "|org\\.(junit|testng|spockframework|codehaus\\.groovy|assertj|awaitility|hamcrest|mockito|opentest4j)|groovy)\\..*");
    private static final int SHOWN = 5;
    private static final int MOST_CAUSES = 3;

    private Frames() {
    }

    /** Returns a few lines with the program's innermost frames in an exception, and its root cause if that says more. */
    static List<String> brief(Throwable failure, int most) {
        var lines = new ArrayList<>(at(ofUser(failure), most));
        var root = Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(1 + MOST_CAUSES).toList()
                .getLast();
        if (!Arrays.equals(root.getStackTrace(), failure.getStackTrace())) {
            lines.add("caused by " + Plain.line(root.toString().strip().lines().findFirst().orElse("")));
            lines.addAll(at(isOurs(root) ? Arrays.stream(root.getStackTrace()) : ofUser(root), most));
        }
        return lines;
    }

    private static List<String> at(Stream<StackTraceElement> frames, int most) {
        return frames.limit(most).map(frame -> "at " + frame).toList();
    }

    /** Returns the whole stack trace, with causes and suppressed exceptions. */
    static String stackTrace(Throwable failure) {
        var text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString().indent(2).stripTrailing();
    }

    /** The innermost frame of the user's code, of the exception or else of its causes; empty if none has any. */
    static Optional<StackTraceElement> origin(Throwable failure) {
        return ofProgram(failure).findFirst();
    }

    /** All frames of the user's code, of the exception and then of its causes. */
    static Stream<StackTraceElement> ofProgram(Throwable failure) {
        return Stream.iterate(failure, thrown -> thrown != null, Throwable::getCause).limit(1 + MOST_CAUSES)
                .flatMap(Frames::ofUser);
    }

    /** The innermost frames of the user's code. */
    static List<String> innermost(Throwable thrown) {
        return ofUser(thrown).limit(SHOWN).map(StackTraceElement::toString).toList();
    }

    /** Whether no code of the user had a part in it: something of detsim itself has failed. */
    private static boolean isOurs(Throwable thrown) {
        return ofUser(thrown).findAny().isEmpty();
    }

    private static Stream<StackTraceElement> ofUser(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(frame -> !OURS.matcher(frame.getClassName()).matches())
                .filter(frame -> !LIBRARIES.matcher(frame.getClassName()).matches());
    }

    /** Takes our frames out of the exception, its causes and what it suppressed. */
    static void prune(Throwable failure) {
        prune(failure, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    private static void prune(Throwable failure, Set<Throwable> seen) {
        if (seen.add(failure)) {
            failure.setStackTrace(pruned(failure.getStackTrace()));
            if (failure.getCause() != null) {
                prune(failure.getCause(), seen);
            }
            Arrays.stream(failure.getSuppressed()).forEach(suppressed -> prune(suppressed, seen));
        }
    }

    /** A trace that is all ours stays as it is: there is nothing else to look at. */
    private static StackTraceElement[] pruned(StackTraceElement[] frames) {
        var users = Arrays.stream(frames).filter(frame -> !OURS.matcher(frame.getClassName()).matches())
                .toArray(StackTraceElement[]::new);
        return users.length == 0 ? frames : users;
    }
}
