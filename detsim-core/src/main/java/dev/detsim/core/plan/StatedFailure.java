package dev.detsim.core.plan;

import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.StuckError;
import dev.detsim.TimeLimitError;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The failure that a plan has shown, as in the line {@code failure java.lang.AssertionError in com.example.Desk.take: 2 seats sold}. It has
 * no line number, and the values in its message are not compared, so it still identifies its bug after most edits.
 *
 * @param type    the name of the exception's class
 * @param method  the program's innermost method in the stack trace; empty for any
 * @param message the beginning of the message; empty for any
 */
public record StatedFailure(String type, String method, String message) {
    private static final String ABORTED = "org.opentest4j.TestAbortedException";
    /** Kotlin allows spaces in the name of a method, but no colon. */
    private static final Pattern LINE = Pattern.compile("failure ([^\\s:]+)(?: in ([^:]*[^\\s:]))?(?: ?: ?(.*))?");
    /** The name of the thread depends on the schedule. */
    private static final Pattern UNCAUGHT = Pattern.compile("^uncaught exception in thread .*? of node \\S+: ");

    /** The messages of these errors describe the run, and their stack traces do not show the bug. */
    private static final List<String> KNOWN_BY_TYPE =
            List.of(DeadlockError.class.getName(), TimeLimitError.class.getName(), StuckError.class.getName());

    /** An exception that stands in for one from another JVM. */
    public interface StandIn {
        /** Returns the name of the original exception's class. */
        String type();
    }

    /** Returns the statement of a run's failure; empty if the run passed, was aborted, or only missed a position of its plan. */
    public static Optional<StatedFailure> of(RunResult run) {
        return failuresOf(run).findFirst().map(StatedFailure::of);
    }

    /** Returns the statement of an exception, without secrets. */
    public static StatedFailure of(Throwable thrown) {
        return shortened(statedTypeOf(thrown), methodOf(thrown), Secrets.mask(textOf(thrown)));
    }

    /** Returns the failures of a run and of each of its tests, without failed assumptions and missed positions. */
    static Stream<Throwable> failuresOf(RunResult run) {
        return allOf(run).filter(thrown -> !isAssumption(thrown) && !isMissedPlace(thrown));
    }

    static Stream<Throwable> allOf(RunResult run) {
        return Stream.concat(run.failure().stream(),
                run.tests().values().stream().flatMap(test -> test.failure().stream()));
    }

    /** Returns whether an exception is a failed assumption. */
    public static boolean isAssumption(Throwable thrown) {
        return typeOf(thrown).equals(ABORTED) || Stream.<Class<?>>iterate(thrown.getClass(),
                type -> type != Object.class, Class::getSuperclass).anyMatch(type -> type.getName().equals(ABORTED));
    }

    static boolean isMissedPlace(Throwable thrown) {
        return typeOf(thrown).equals(MissedPlace.class.getName());
    }

    /** Parses a line that begins with {@code failure}. */
    static StatedFailure parse(String line) {
        Matcher parts = PlanReader.match(line, LINE, "failure CLASS, or failure CLASS in CLASS.METHOD: MESSAGE");
        return new StatedFailure(parts.group(1), group(parts, 2), group(parts, 3));
    }

    private static String group(Matcher parts, int number) {
        return Optional.ofNullable(parts.group(number)).orElse("");
    }

    static StatedFailure shortened(String type, String method, String text) {
        return KNOWN_BY_TYPE.contains(type) ? new StatedFailure(type, "", "")
                : new StatedFailure(type, method, MessagePattern.beginning(UNCAUGHT.matcher(text).replaceFirst("")));
    }

    /** Returns whether an exception is this failure, whether the statement has its secrets masked or not. */
    public boolean matches(Throwable thrown) {
        return type.equals(statedTypeOf(thrown)) && (method.isEmpty() || method.equals(methodOf(thrown)))
                && (states(textOf(thrown)) || (message.contains(Secrets.MASK) && states(Secrets.mask(textOf(thrown)))));
    }

    private boolean states(String text) {
        return MessagePattern.matches(message, UNCAUGHT.matcher(text).replaceFirst(""));
    }

    /** Returns the first words of an exception's message without its values; empty if the message only describes the run. */
    public static String patternOf(Throwable thrown) {
        return patternOf(thrown, UnaryOperator.identity());
    }

    /** Returns the same for a message that {@code prepare} has changed. */
    public static String patternOf(Throwable thrown, UnaryOperator<String> prepare) {
        return KNOWN_BY_TYPE.contains(typeOf(thrown)) ? ""
                : MessagePattern.of(prepare.apply(UNCAUGHT.matcher(textOf(thrown)).replaceFirst("")));
    }

    /** Returns the name of a class or method without the numbers that the compiler gives to lambdas and anonymous classes. */
    public static String withoutGeneratedParts(String name) {
        return Location.withoutGeneratedParts(name);
    }

    /** Returns the class name of an exception from this JVM or another. */
    public static String typeOf(Throwable thrown) {
        return thrown instanceof StandIn standIn ? standIn.type() : thrown.getClass().getName();
    }

    private static String statedTypeOf(Throwable thrown) {
        return PlanReader.word(typeOf(thrown).replace(':', '_'));
    }

    private static String methodOf(Throwable thrown) {
        return ProgramFrames.withCauses(thrown).findFirst()
                .map(frame -> withoutGeneratedParts(frame.getClassName() + "." + frame.getMethodName()))
                .map(name -> PlanReader.spaced(name.replace(':', ' '))).orElse("");
    }

    /** Returns an exception's text without its class. Uses {@code toString}, which is the same in another JVM, and is what a headline quotes. */
    public static String textOf(Throwable thrown) {
        String text = thrown.toString();
        return text.startsWith(typeOf(thrown)) ? text.substring(typeOf(thrown).length()).replaceFirst("^: ?", "")
                : text;
    }

    /** Returns its line in a plan, without the keyword. */
    @Override
    public String toString() {
        return type + (method.isEmpty() ? "" : " in " + method) + (message.isEmpty() ? "" : ": " + message);
    }

    /** Reads the text of {@link #toString}; empty if it has another form. */
    public static Optional<StatedFailure> read(String text) {
        String line = "failure " + PlanReader.spaced(text);
        return LINE.matcher(line).matches() ? Optional.of(parse(line)) : Optional.empty();
    }
}
