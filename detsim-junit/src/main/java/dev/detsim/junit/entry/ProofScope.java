package dev.detsim.junit.entry;

import dev.detsim.runner.jvm.launch.ProofLedger;
import dev.detsim.runner.jvm.launch.ProofLedger.Entry;
import dev.detsim.runner.jvm.launch.ProofLedger.State;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Decides which failures of {@code detsim.prove} one JVM has to check. A build tool may divide a module's classes among several JVMs, tasks
 * or executions, so a class that it has not given to this JVM may be checked by another.
 */
final class ProofScope {
    private final Set<String> classes = new HashSet<>();
    private final boolean isBuild;
    /** The values of {@code -Dtest} and {@code -Dit.test}. */
    private final String pattern;
    /** Whether a filter may leave out some methods of the classes on purpose. */
    private boolean selectsMethods;

    /** Creates the scope of a launcher session, given the system properties that have started it. */
    ProofScope(Properties system) {
        isBuild = Stream.of("surefire.test.class.path", "surefire.real.class.path", "org.gradle.test.worker")
                .anyMatch(system::containsKey);
        pattern = system.getProperty("test", "") + "," + system.getProperty("it.test", "");
        selectsMethods = pattern.contains("#");
    }

    /** JUnit's own filters, such as those for tags, are lambdas. Gradle's filter for {@code --tests} is not. */
    void add(LauncherDiscoveryRequest request) {
        request.getSelectorsByType(ClassSelector.class).forEach(selector -> classes.add(selector.getClassName()));
        selectsMethods |= request.getPostDiscoveryFilters().stream().anyMatch(one -> !one.getClass().isHidden());
    }

    Optional<String> error(ProofLedger ledger) {
        var open = inModule(ledger);
        var due = open.stream().filter(this::isDue).toList();
        if (!due.isEmpty()) {
            return Optional.of(ProofLedger.describe(due));
        }
        boolean hasMissedAll = !ledger.hasChecked() && (ledger.entries().isEmpty()
                || (isSelection() && !open.isEmpty() && open.stream().noneMatch(this::isNamedForOtherJvm)));
        return hasMissedAll ? Optional.of(ProofLedger.describe(open)) : Optional.empty();
    }

    Optional<String> warning(ProofLedger ledger) {
        return Optional.of(inModule(ledger)).filter(open -> !open.isEmpty())
                .map(open -> "detsim: warning: in this JVM, " + ProofLedger.describe(open));
    }

    private static List<Entry> inModule(ProofLedger ledger) {
        return ledger.unchecked().stream().filter(entry -> entry.state() != State.ELSEWHERE).toList();
    }

    private boolean isDue(Entry entry) {
        return (entry.state() == State.MISSING && !isSelection()) || (isGiven(entry) && !selectsMethods);
    }

    /** Returns whether the user has chosen the tests, by name or in an IDE. */
    private boolean isSelection() {
        return !isBuild || selectsMethods || !pattern.replace(",", "").isBlank();
    }

    private boolean isGiven(Entry entry) {
        return classes.stream().anyMatch(name -> entry.test().startsWith(name) && (entry.test().equals(name)
                || ".[$/".indexOf(entry.test().charAt(name.length())) >= 0));
    }

    private boolean isNamedForOtherJvm(Entry entry) {
        var parts = List.of(entry.test().split("[.\\[($]", -1));
        return entry.state() == State.PRESENT && !isGiven(entry) && Stream.of(pattern.split(",", -1))
                .map(name -> name.replaceFirst("#.*", "").replaceFirst(".*\\.", "").strip())
                .anyMatch(name -> !name.isEmpty() && parts.contains(name));
    }
}
