package dev.detsim.runner.run;

import dev.detsim.core.build.PerBuild;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.jvm.PlainJvm.Setup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether a build plugin's upgrades cause a test's failure: on plain JVMs, the test passes without them, and has that failure with them.
 *
 * @param upgrades  what the build plugin has changed
 * @param libraries those of the upgrades that replace a library
 * @param confirmed the root causes that repeated runs have already blamed on upgrades, each with the responsible ones
 */
record UpgradeComparison(List<String> upgrades, List<String> libraries, Runs runs,
        Map<FailureKey, List<String>> confirmed) {
    /** The number of pairs of runs that must agree. A test that fails at random gives such a pattern at most once in 256 times. */
    private static final int ROUNDS = 4;
    private static final Map<FailureKey, List<String>> CONFIRMED = PerBuild.map();

    /** The plain runs of one subject. */
    @FunctionalInterface
    interface Runs {
        /** Returns the tests that passed or failed, each with its failure; empty if the run does not finish. */
        Optional<Map<String, Optional<FailureKey>>> of(Setup setup, int round);
    }

    /** Returns a comparison that shares the confirmed causes of this JVM. */
    static UpgradeComparison of(List<String> upgrades, List<String> libraries, Runs runs) {
        return new UpgradeComparison(upgrades, libraries, runs, CONFIRMED);
    }

    /** Returns the upgrades that cause a test's failure in a simulation, in words. */
    Optional<String> cause(String test, FailureKey simulated) {
        var origin = simulated.origin();
        var known = origin.map(confirmed::get);
        if (!IntStream.range(0, known.isPresent() ? 1 : ROUNDS).allMatch(round -> passes(test, Setup.PROJECT, round)
                && fails(test, simulated, Setup.UPGRADED, round))) {
            return Optional.empty();
        }
        var blamed = known.orElseGet(() -> responsible(test, simulated));
        origin.ifPresent(key -> confirmed.put(key, blamed));
        return Optional.of("it fails after an upgrade (%s), so it runs on the project's own JDK and libraries"
                .formatted(String.join(", ", blamed)));
    }

    /** Tells the JDK from the libraries. The opposite experiment would not, because the old libraries fail on the new JDK. */
    private List<String> responsible(String test, FailureKey simulated) {
        var ofJdk = upgrades.stream().filter(upgrade -> !libraries.contains(upgrade)).toList();
        if (ofJdk.isEmpty() || libraries.isEmpty()) {
            return upgrades;
        } else if (passes(test, Setup.UPGRADED_LIBRARIES, 0)) {
            return ofJdk;
        }
        return fails(test, simulated, Setup.UPGRADED_LIBRARIES, 0) ? libraries : upgrades;
    }

    private boolean passes(String test, Setup setup, int round) {
        return runs.of(setup, round).map(results -> results.get(reported(test, results))).filter(Optional::isEmpty)
                .isPresent();
    }

    private boolean fails(String test, FailureKey simulated, Setup setup, int round) {
        return runs.of(setup, round).flatMap(results -> results.getOrDefault(test, Optional.empty()))
                .map(FailureKey::withoutMessages).equals(Optional.of(simulated.withoutMessages()));
    }

    /** An old version of TestNG has one result for all invocations of a method. */
    private static String reported(String test, Map<String, Optional<FailureKey>> results) {
        String parent = test.substring(0, Math.max(0, test.lastIndexOf('/')));
        return results.containsKey(test) || results.keySet().stream().anyMatch(id -> id.startsWith(parent + "/")) ? test
                : parent;
    }
}
