package dev.detsim.runner.run;

import dev.detsim.EscapeError;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.NativeCode;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What is not simulated, and for which an ordinary subject runs on the real JDK instead: calls, and native code. */
public final class Refusals {
    private static final String QUARKUS = "io.quarkus.test.";
    private static final String QUARKUS_LOADER = "io.quarkus.bootstrap.classloading.QuarkusClassLoader";

    private Refusals() {
    }

    /** Returns the part of a subject that has these refused tests; empty if the rest cannot be simulated without it. */
    static Optional<Subject> part(Subject subject, Set<String> tests) {
        // A plain run of a part would stop the application for good.
        return tests.isEmpty() || isBuiltByQuarkus(subject.type()) || isOtherQuarkusTest(subject.type())
                ? Optional.empty()
                : subject.separated(tests);
    }

    /** Returns why a failure shows that a test cannot be simulated; empty for a simulation, which has no other way to run. */
    public static Optional<String> reason(Subject subject, Throwable failure) {
        if (!subject.isOrdinary()) {
            return Optional.empty();
        }
        return NativeCode.neededBy(failure, subject.type().getClassLoader())
                .map(library -> library + " is not simulated")
                .or(() -> failure instanceof EscapeError refused
                        ? Optional.of(refused.reason()) : Optional.empty())
                .or(() -> isOtherQuarkusTest(subject.type()) || lacksQuarkusLoader(failure)
                        ? Optional.of("Quarkus loads it with its own class loader") : Optional.empty());
    }

    /** Returns whether Quarkus has built an application for a test class, and has loaded the class as a part of it. */
    public static boolean isBuiltByQuarkus(Class<?> type) {
        return type.getClassLoader() != null && type.getClassLoader().getClass().getName().equals(QUARKUS_LOADER);
    }

    /** Such a test builds or launches its application while it runs, as a {@code @QuarkusMainTest} does. */
    private static boolean isOtherQuarkusTest(Class<?> type) {
        return !isBuiltByQuarkus(type) && Stream.of(type.getAnnotations())
                .anyMatch(one -> one.annotationType().getName().startsWith(QUARKUS));
    }

    /** Returns whether Quarkus has rejected a test class that was taken from the class path, as a {@code @Suite} takes its members. */
    private static boolean lacksQuarkusLoader(Throwable failure) {
        return Stream.of(failure.getStackTrace()).limit(1).anyMatch(frame -> frame.getClassName().startsWith(QUARKUS)
                && frame.getMethodName().equals("getClassLoaderFromTestClass"));
    }
}
