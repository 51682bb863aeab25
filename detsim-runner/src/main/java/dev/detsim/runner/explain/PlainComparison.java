package dev.detsim.runner.explain;

import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.jvm.PlainJvm.Setup;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares a test that fails in every seed with plain JVMs, to blame the test or the simulation. The sweep has ruled out an upgrade.
 *
 * @param upgrades what the build plugin has changed; empty if this JVM is like the project's own
 */
record PlainComparison(List<String> upgrades, Runs runs) {
    /** The plain runs of one subject. */
    @FunctionalInterface
    interface Runs {
        /** Returns the tests that passed or failed, each with its failure; empty if it does not finish. */
        Optional<Map<String, Optional<FailureKey>>> of(Setup setup);
    }

    /** Compares a test with plain JVMs; see {@link #blame(String, FailureKey)}. */
    static Optional<Diagnosis> blame(FailedTest failed, Experiments experiments) {
        var system = failed.trial().around().system();
        var identity = failed.identity();
        Runs runs = setup -> experiments.runPlainly(setup).map(results -> results.keys(identity::key));
        return new PlainComparison(PlainJvm.upgrades(failed.trial().subject(), system), runs).blame(failed.id(),
                identity.key(failed.view(failed.run())));
    }

    /** Returns the class of a test's failure; empty if the test passes on a plain JVM, so that the simulation makes the difference. */
    Optional<Diagnosis> blame(String test, FailureKey simulated) {
        var failure = simulated.withoutMessages();
        if (upgrades.isEmpty()) {
            return passes(test, Setup.UPGRADED) ? Optional.empty()
                    : Optional.of(ofProject(test, failure, Setup.UPGRADED));
        } else if (failureOf(test, Setup.PROJECT).isPresent()) {
            return Optional.of(ofProject(test, failure, Setup.PROJECT));
        } else if (passes(test, Setup.UPGRADED)) {
            return Optional.empty();
        } else if (!passes(test, Setup.PROJECT)) {
            return Optional.of(unknown("a run without the upgrades (%s) %s".formatted(text(), end(Setup.PROJECT))));
        }
        return Optional.of(unknown("it passes without the upgrades (%s). With them, a plain JVM %s".formatted(text(),
                failureOf(test, Setup.UPGRADED).map(own -> own.equals(failure)
                        ? "fails too, but repeated runs have not confirmed that" : "has another failure: " + own.type())
                        .orElseGet(() -> end(Setup.UPGRADED)))));
    }

    private Diagnosis ofProject(String test, FailureKey failure, Setup setup) {
        return failureOf(test, setup)
                .map(plain -> plain.equals(failure) ? Category.PLAIN_JVM.alone()
                        : unknown("a plain JVM has another failure: " + plain.type()))
                .orElseGet(() -> unknown("a run on a plain JVM " + end(setup)));
    }

    private boolean passes(String test, Setup setup) {
        return runs.of(setup).map(results -> results.get(test)).filter(Optional::isEmpty).isPresent();
    }

    private Optional<FailureKey> failureOf(String test, Setup setup) {
        return runs.of(setup).flatMap(results -> results.getOrDefault(test, Optional.empty()))
                .map(FailureKey::withoutMessages);
    }

    private String end(Setup setup) {
        return runs.of(setup).isEmpty() ? "did not finish" : "did not reach the test";
    }

    private String text() {
        return String.join(", ", upgrades);
    }

    private static Diagnosis unknown(String evidence) {
        return Category.UNKNOWN.with("it needs no trigger, and " + evidence);
    }
}
