package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.runner.common.Remedy;
import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the cause of a failure by the place where the program goes wrong, and never by the check that notices it. Unlike a
 * {@link FailureKey}, such a key is the same for different tests. In doubt there is no key, because a wrong match hides a report.
 * A key only merges reports, and must never excuse a failure.
 *
 * @param isTestCode tells whether the class with this name belongs to the tests, and not to the code under test or a library
 */
record CauseKeys(Predicate<String> isTestCode) {
    /** The beginning of the key of a race. */
    static final String RACE = "race ";
    /** Number of innermost frames in which two threads may run the same operation: an accessor and its caller. */
    private static final int OPERATION_FRAMES = 2;
    /** Maximum length of an exception in the description of a cause, in characters. */
    private static final int MOST_CHARACTERS = 200;
    /** The message of these exceptions names the class or member that is missing, so the caller does not matter. */
    private static final Set<String> LINKAGE = Set.of(ClassNotFoundException.class.getName(),
            NoClassDefFoundError.class.getName(), NoSuchMethodError.class.getName(), NoSuchFieldError.class.getName(),
            UnsupportedClassVersionError.class.getName());
    /** How the JVM recalls the exception of a static initializer at each later use of the class. The stack trace is the original one. */
    private static final Pattern RECALLED = Pattern.compile(
            "(?s)java\\.lang\\.ExceptionInInitializerError: Exception (\\S+?)(?:: (.*))? \\[in thread \".*\"]");

    /**
     * Identifies a race by the stack of the thread that comes too late, and by the access that overtakes it. If both threads run the same
     * operation, that access is left out, because it can be any step of the operation.
     */
    Optional<CommonCause> ofRace(ThreadStack early, ThreadStack late) {
        var stack = program(late.frames().stream());
        var overtaking = program(early.frames().stream());
        if (stack.isEmpty() || overtaking.isEmpty()) {
            return Optional.empty();
        }
        var callers = method(stack.getFirst()).equals(method(overtaking.getFirst()))
                ? stack.subList(0, Math.max(1, depthBelowTests(stack)))
                : withoutTests(stack).orElse(stack);
        var methods = overtaking.stream().limit(OPERATION_FRAMES).map(CauseKeys::method).toList();
        var operation = callers.stream().limit(OPERATION_FRAMES).filter(frame -> methods.contains(method(frame)))
                .reduce((_, outer) -> outer);
        if (operation.isPresent()) {
            return Optional.of(new CommonCause(RACE + lines(callers),
                    "a race between two threads in " + Location.brief(operation.get())));
        }
        var other = Optional.of(overtaking.getFirst()).filter(frame -> !isTestCode.test(frame.getClassName()));
        return Optional.of(new CommonCause(RACE + lines(callers) + " with " + lines(other.stream().toList()),
                "a race between %s and %s".formatted(Location.brief(stack.getFirst()),
                        other.map(Location::brief).orElse("test code"))));
    }

    /** Identifies an exception by the type, message and origin of its root cause. An assertion or a timeout is only a symptom. */
    Optional<CommonCause> ofException(Throwable thrown) {
        var root = FailureKeys.chain(thrown).toList().getLast();
        var kind = FailureKind.of(root);
        String type = StatedFailure.typeOf(root);
        String message = Objects.requireNonNullElse(RemoteThrowable.messageOf(root), "");
        var recalled = RECALLED.matcher(type + ": " + message);
        if (recalled.matches()) {
            type = recalled.group(1);
            message = Objects.requireNonNullElse(recalled.group(2), "");
        }
        var stack = program(Stream.of(root.getStackTrace()));
        if ((kind != FailureKind.EXCEPTION && kind != FailureKind.UNSATISFIED_LINK) || isTimeout(type)
                || stack.isEmpty()) {
            return Optional.empty();
        }
        String origin = LINKAGE.contains(type) && !message.isEmpty() ? ""
                : root.getStackTrace()[0].getClassName() + " " + lines(withoutTests(stack)
                        .map(frames -> frames.stream().limit(ExceptionSummary.MOST_FRAMES).toList()).orElse(stack));
        return Optional.of(new CommonCause("exception %s at %s: %s".formatted(type, origin, message),
                Remedy.shortened(type + message.strip().lines().findFirst().map(": "::concat).orElse(""),
                        MOST_CHARACTERS)));
    }

    static boolean isTimeout(String exceptionClass) {
        return exceptionClass.contains("Timeout") || exceptionClass.contains("TimedOut");
    }

    /** Returns a stack without the tests that call it; empty if one method or none remains, whose caller may then have the bug. */
    private Optional<List<StackTraceElement>> withoutTests(List<StackTraceElement> stack) {
        return Optional.of(stack.subList(0, depthBelowTests(stack))).filter(frames -> frames.size() > 1);
    }

    private int depthBelowTests(List<StackTraceElement> stack) {
        return (int) stack.reversed().stream().dropWhile(frame -> isTestCode.test(frame.getClassName())).count();
    }

    private static List<StackTraceElement> program(Stream<StackTraceElement> frames) {
        return frames.filter(ProgramFrames::isOfProgram).filter(Location::isShown).map(Location::original).toList();
    }

    private static String lines(List<StackTraceElement> frames) {
        return frames.stream().map(frame -> method(frame) + ":" + frame.getLineNumber())
                .collect(Collectors.joining(" "));
    }

    private static String method(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName();
    }

}
