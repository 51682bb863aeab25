package dev.detsim.runner.session;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.runner.report.NativeCode;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is not simulated, and for which an ordinary subject runs on the real JDK instead: calls, and native code. */
final class Refusals {
    private static final String REAL = "detsim: %s runs without simulation: %s";

    private static final String QUARKUS = "io.quarkus.test.";

    private Refusals() {
    }

    /** The first of the seeds that failed; empty for a simulation, which is written for worlds. */
    static Optional<String> first(Subject subject, SweepResult result) {
        return result.failures().stream().flatMap(run -> of(subject, run).stream()).findFirst();
    }

    /** The same for one run. */
    static Optional<String> of(Subject subject, RunResult run) {
        return failures(run).filter(_ -> subject.isOrdinary()).flatMap(failure -> refusal(subject, failure).stream())
                .findFirst();
    }

    /** Returns whether one of the tests so far has needed something that is not simulated. */
    static boolean isAnyIn(Subject subject, Tally tally) {
        return tally.tests().values().stream().filter(Tally::hasFailed).anyMatch(run -> of(subject, run).isPresent());
    }

    /** Returns the part of a subject that was refused for this reason; empty if the rest cannot be simulated without it. */
    static Optional<Subject> part(Subject subject, SweepResult result, String reason) {
        var tests = result.tally().tests().entrySet().stream()
                .filter(test -> of(subject, test.getValue()).filter(reason::equals).isPresent()).map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return tests.isEmpty() || ownLoader(subject.type()).isPresent() ? Optional.empty() : subject.separated(tests);
    }

    /** A test that fails does not end the run of the others. */
    private static Stream<Throwable> failures(RunResult run) {
        return Stream.concat(run.failure().stream(),
                run.tests().values().stream().flatMap(test -> test.failure().stream()));
    }

    private static Optional<String> refusal(Subject subject, Throwable failure) {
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

    /** What is printed when a subject is refused. */
    static String text(Subject subject, String refusal) {
        return REAL.formatted(subject.qualified(), refusal);
    }
}
