package dev.detsim.runner.executor;

import dev.detsim.EscapeError;
import dev.detsim.runner.report.NativeCode;
import dev.detsim.runner.sweep.Subject;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What is not simulated, and for which an ordinary subject runs on the real JDK instead: calls, and native code. */
public final class Refusals {
    private static final String QUARKUS = "io.quarkus.test.";

    private Refusals() {
    }

    /** Returns the part of a subject that has these refused tests; empty if the rest cannot be simulated without it. */
    static Optional<Subject> part(Subject subject, Set<String> tests) {
        return tests.isEmpty() || ownLoader(subject.type()).isPresent() ? Optional.empty() : subject.separated(tests);
    }

    /** Returns why a failure shows that a test cannot be simulated; empty for a simulation, which has no other way to run. */
    public static Optional<String> reason(Subject subject, Throwable failure) {
        if (!subject.isOrdinary()) {
            return Optional.empty();
        }
        return NativeCode.neededBy(failure, subject.type().getClassLoader())
                .map(library -> library + " is not simulated")
                .or(() -> failure instanceof EscapeError refused
                        ? Optional.of(refused.call() + " is not simulated") : Optional.empty())
                .or(() -> ownLoader(subject.type()));
    }

    /** Quarkus starts such a test by a listener of the JUnit Platform's, which must not be there for each world. */
    private static Optional<String> ownLoader(Class<?> type) {
        return Stream.of(type.getAnnotations()).map(one -> one.annotationType().getName())
                .filter(name -> name.startsWith(QUARKUS)).findFirst()
                .map(_ -> "Quarkus loads it with its own class loader");
    }
}
