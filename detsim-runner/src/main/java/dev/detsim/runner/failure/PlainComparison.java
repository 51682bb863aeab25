package dev.detsim.runner.failure;

import dev.detsim.runner.identity.FailureKey;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.jvm.PlainJvm.Setup;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.Diagnosis.Category;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares a test that fails in every seed with plain JVMs, to blame the test, an upgrade or the simulation.
 *
 * @param upgrades  what the build plugin has changed; empty if this JVM is like the project's own
 * @param libraries those of the upgrades that replace a library
 * @param confirmed the root causes that repeated runs have already blamed on upgrades, each with the responsible ones
 */
record PlainComparison(List<String> upgrades, List<String> libraries, Runs runs,
        Map<FailureKey, List<String>> confirmed) {
    /** The number of pairs of runs that must agree. A test that fails at random gives such a pattern at most once in 256 times. */
    static final int ROUNDS = 4;
    private static final Map<FailureKey, List<String>> CONFIRMED = new ConcurrentHashMap<>();

    /** The plain runs of one subject. */
    @FunctionalInterface
    interface Runs {
        /** Returns the tests that passed or failed, each with its failure; empty if it does not finish. */
        Optional<Map<String, Optional<FailureKey>>> of(Setup setup, int round);
    }

    /** Compares a test with plain JVMs; see {@link #blame(String, FailureKey)}. */
    static Optional<Diagnosis> blame(FailedTest failed, Experiments experiments) {
        var system = failed.trial().around().system();
        var identity = failed.identity();
        Runs runs =
                (setup, round) -> experiments.runPlainly(setup, round).map(results -> results.tests().keySet().stream()
                        .collect(Collectors.toMap(test -> test, test -> results.failure(test).map(identity::key))));
        return new PlainComparison(PlainJvm.upgrades(failed.trial().subject(), system),
                PlainJvm.libraryUpgrades(system), runs,
                CONFIRMED).blame(failed.id(), identity.key(failed.view(failed.run())));
    }

    /** Returns the class of a test's failure; empty if the test passes on a plain JVM, so that the simulation makes the difference. */
    Optional<Diagnosis> blame(String test, FailureKey simulated) {
        var failure = simulated.withoutMessages();
        if (upgrades.isEmpty()) {
            return passes(test, Setup.UPGRADED, 0) ? Optional.empty()
                    : Optional.of(ofProject(test, failure, Setup.UPGRADED));
        } else if (failureOf(test, Setup.PROJECT, 0).isPresent()) {
            return Optional.of(ofProject(test, failure, Setup.PROJECT));
        } else if (passes(test, Setup.UPGRADED, 0)) {
            return Optional.empty();
        } else if (!passes(test, Setup.PROJECT, 0)) {
            return Optional.of(unknown("a run without the upgrades (%s) %s".formatted(text(), end(Setup.PROJECT))));
        }
        return Optional.of(ofUpgrades(test, simulated));
    }

    private Diagnosis ofProject(String test, FailureKey failure, Setup setup) {
        return failureOf(test, setup, 0)
                .map(plain -> plain.equals(failure) ? Category.PLAIN_JVM.alone()
                        : unknown("a plain JVM has another failure: " + plain.type()))
                .orElseGet(() -> unknown("a run on a plain JVM " + end(setup)));
    }

    /** The test has passed without the upgrades, and not with them. A flaky test can do that by chance. */
    private Diagnosis ofUpgrades(String test, FailureKey simulated) {
        var upgraded = failureOf(test, Setup.UPGRADED, 0);
        if (!upgraded.equals(Optional.of(simulated.withoutMessages()))) {
            return unknown("it passes without the upgrades (%s). With them, a plain JVM %s".formatted(text(),
                    upgraded.map(other -> "has another failure: " + other.type())
                            .orElseGet(() -> end(Setup.UPGRADED))));
        }
        var origin = simulated.origin();
        var blamed = origin.map(confirmed::get).orElse(null);
        if (blamed == null) {
            if (!IntStream.range(1, ROUNDS).allMatch(round -> passes(test, Setup.PROJECT, round)
                    && failureOf(test, Setup.UPGRADED, round).equals(upgraded))) {
                return unknown("its result on a plain JVM varies from run to run");
            }
            blamed = responsible(test);
            if (origin.isPresent()) {
                confirmed.put(origin.get(), blamed);
            }
        }
        return Category.UPGRADE.with(String.join(", ", blamed));
    }

    /** Tells the JDK from the libraries. The opposite experiment would not, because the old libraries fail on the new JDK. */
    private List<String> responsible(String test) {
        var ofJdk = upgrades.stream().filter(upgrade -> !libraries.contains(upgrade)).toList();
        if (ofJdk.isEmpty() || libraries.isEmpty()) {
            return upgrades;
        } else if (passes(test, Setup.UPGRADED_LIBRARIES, 0)) {
            return ofJdk;
        }
        return failureOf(test, Setup.UPGRADED_LIBRARIES, 0).equals(failureOf(test, Setup.UPGRADED, 0)) ? libraries
                : upgrades;
    }

    private boolean passes(String test, Setup setup, int round) {
        return runs.of(setup, round).map(results -> results.get(test)).filter(Optional::isEmpty).isPresent();
    }

    private Optional<FailureKey> failureOf(String test, Setup setup, int round) {
        return runs.of(setup, round).flatMap(results -> results.getOrDefault(test, Optional.empty()))
                .map(FailureKey::withoutMessages);
    }

    private String end(Setup setup) {
        return runs.of(setup, 0).isEmpty() ? "did not finish" : "did not reach the test";
    }

    private String text() {
        return String.join(", ", upgrades);
    }

    private static Diagnosis unknown(String evidence) {
        return Category.UNKNOWN.with("it needs no trigger, and " + evidence);
    }
}
