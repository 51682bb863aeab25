package dev.detsim.runner;

import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.regex.Pattern;

/** The test method or {@code main} method that has started a sweep, perhaps through helper methods. */
record Caller(Class<?> type, String method) {
    /** Frames that belong neither to the test nor to its framework. */
    private static final Pattern RUNTIME =
            Pattern.compile("(java|jdk|sun|groovy|org\\.codehaus\\.groovy|org\\.apache\\.groovy"
                    + "|kotlin|scala)\\..*|dev\\.detsim\\.runner\\.(Caller|SeedSweep)");
    /** Frames that call a test. Spock also calls the methods in a condition on behalf of the test. */
    private static final Pattern LAUNCHER =
            Pattern.compile(
                    "(java\\.lang\\.reflect|org\\.(junit|testng|spockframework|scalatest)|net\\.jqwik|io\\.kotest)\\..*");
    private static final Pattern LAMBDA = Pattern.compile("lambda\\$(\\w+)\\$.*");

    /** Returns the outermost method of the program below the test framework, or below the start of the thread. */
    static Caller find() {
        var walker = StackWalker.getInstance(
                Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_REFLECT_FRAMES));
        var frame = walker.walk(frames -> frames.dropWhile(one -> isRuntime(one) || isLauncher(one))
                .takeWhile(one -> !isLauncher(one)).filter(one -> !isRuntime(one))
                .reduce((_, outer) -> outer))
                .orElseThrow(() -> new IllegalStateException(
                        "SeedSweep.run was called directly by the JDK or a test framework:"
                                + " expected a calling method, after which the sweep is named. Replace the method reference by a lambda"));
        return new Caller(frame.getDeclaringClass(), LAMBDA.matcher(frame.getMethodName()).replaceFirst("$1"));
    }

    private static boolean isLauncher(StackFrame frame) {
        return LAUNCHER.matcher(frame.getClassName()).matches();
    }

    private static boolean isRuntime(StackFrame frame) {
        return RUNTIME.matcher(frame.getClassName()).matches();
    }
}
