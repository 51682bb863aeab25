package dev.detsim.core.trace;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Selects the frames of a stack trace that belong to the program under test. */
public final class ProgramFrames {
    /** Maximum number of an exception's causes whose frames identify a failure. Saved plans and baseline entries depend on it. */
    private static final int MOST_CAUSES = 3;
    /** The API and the modules; code under test lives in dev.detsim.tests and dev.detsim.samples. */
    private static final Pattern DETSIM =
            Pattern.compile("dev\\.detsim\\.([A-Z].*|(api|core|net|fs|natives|check|workload|runner|junit|agent)\\..*)"
                    + "|java\\.lang\\.Detsim.*"
                    + "|java\\.lang\\.VirtualThread.*"
                    + "|java\\.lang\\.reflect\\..*"
                    + "|jdk\\.internal\\.(reflect|vm)\\..*");
    /** The JDK, test frameworks and assertion libraries. */
    private static final Pattern LIBRARIES =
            Pattern.compile("(java|jdk|kotlin\\.test|com\\.google\\.common\\.truth"
                    + "|org\\.(junit|testng|spockframework|codehaus\\.groovy|assertj|awaitility|hamcrest|mockito|opentest4j)|groovy)\\..*");

    private ProgramFrames() {
    }

    /** Returns whether a frame belongs to detsim, or to the JDK code through which detsim calls a test. */
    public static boolean isDetsim(StackTraceElement frame) {
        return isDetsim(frame.getClassName());
    }

    /** Does the same for the name of a class. */
    public static boolean isDetsim(String className) {
        return DETSIM.matcher(className).matches();
    }

    /** Returns whether a class makes the calls of a real server. Some are loaded from a directory, as the project's own are. */
    public static boolean isRelay(String className) {
        return className.startsWith("dev.detsim.postgres.") || className.startsWith("dev.detsim.servers.");
    }

    /** Returns whether a frame belongs to the program, and not to detsim, the JDK or a test library. */
    public static boolean isOfProgram(StackTraceElement frame) {
        return isOfProgram(frame.getClassName());
    }

    /** Returns whether the class with this name belongs to the program. */
    public static boolean isOfProgram(String className) {
        // Most frames need no pattern, and this runs for each logged exception.
        return !className.startsWith("java.") && !className.startsWith("jdk.")
                && !(className.startsWith("dev.") ? DETSIM : LIBRARIES).matcher(className).matches();
    }

    /** Returns the program's frames in an exception, the innermost first. */
    public static Stream<StackTraceElement> of(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .filter(ProgramFrames::isOfProgram);
    }

    /** Returns the program's frames in an exception, followed by those in its causes. */
    public static Stream<StackTraceElement> withCauses(Throwable thrown) {
        return CauseChain.first(thrown, 1 + MOST_CAUSES).flatMap(ProgramFrames::of);
    }

    /** Returns whether a workload has thrown an exception because too few of its operations have succeeded. */
    public static boolean isTooFewOperations(Throwable thrown) {
        return isCreatedIn(thrown, "dev.detsim.workload.Tally");
    }

    /** Returns whether detsim has thrown an exception because a system has not answered or caught up in time. */
    public static boolean isMissedDeadline(Throwable thrown) {
        return isTooFewOperations(thrown)
                || Stream.of("dev.detsim.workload.MinorityPhase", "dev.detsim.core.node.NodeWaits",
                        "dev.detsim.core.run.Goal").anyMatch(type -> isCreatedIn(thrown, type));
    }

    /** Returns whether a checker of histories has thrown an exception. */
    public static boolean isOfChecker(Throwable thrown) {
        return Stream.of(thrown.getStackTrace()).limit(1)
                .anyMatch(frame -> frame.getClassName().startsWith("dev.detsim.check."));
    }

    /** Returns whether an exception lists the anomalies that a checker has found. */
    public static boolean isAnomaly(Throwable thrown) {
        return isCreatedIn(thrown, "dev.detsim.check.Anomaly");
    }

    /** Returns whether TestNG's {@code SoftAssert} has created an exception: for one assertion, or for all that have failed. */
    public static boolean isSoftAssert(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("org.testng.asserts.SoftAssert"));
    }

    private static boolean isCreatedIn(Throwable thrown, String className) {
        return Stream.of(thrown.getStackTrace()).limit(1).anyMatch(frame -> frame.getClassName().equals(className));
    }
}
