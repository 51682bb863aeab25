package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import dev.detsim.runner.jvm.ReplayOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;

/**
 * The main class of the JVM that a replay script starts: runs the test that it names, and tells by its exit status whether that passed.
 *
 * <p>A simulation needs no more of JUnit than its annotations. To load and start the rest would take as long as the run.
 */
public final class ReplayMain {
    private static final String NOTHING =
            """
                    detsim: the @Simulation test [%s] was not found: expected a compiled test with the name that it had \
                    when it failed. Compile the tests, or rerun the sweep if you renamed the test.""";
    private static volatile boolean here;

    private ReplayMain() {
    }

    /** Takes what {@link ReplayOrder} writes. */
    public static void main(String[] args) throws ReflectiveOperationException {
        here = true;
        var order = ReplayOrder.parse(args);
        order.prepare();
        var passed = order.isOrdinary() ? OrdinaryReplay.passes(order.tests()) : passes(order.tests());
        Runtime.getRuntime().exit(passed ? 0 : 1);
    }

    /** Whether this is the main class of this JVM. */
    static boolean isHere() {
        return here;
    }

    private static boolean passes(Map<String, List<String>> tests) throws ReflectiveOperationException {
        var found = tests.entrySet().stream().flatMap(one -> one.getValue().stream()
                .flatMap(method -> simulation(one.getKey(), method).stream())).findFirst();
        if (found.isEmpty()) {
            System.err.println(NOTHING.formatted(tests));
            return false;
        }
        try (var runner = SubjectRunner.of(new Properties())) {
            var test = found.get();
            var result = runner.run(test, Defaults.of(test.test().getAnnotation(Simulation.class))).whole();
            return passes(result);
        }
    }

    /** Prints what failed, as build tools do. */
    static boolean passes(TestExecutionResult result) {
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(System.err));
        return result.getStatus() != Status.FAILED;
    }

    private static Optional<SimulationMethod> simulation(String type, String name) {
        try {
            var loaded = Class.forName(type, false, ReplayMain.class.getClassLoader());
            return Simulations.of(loaded).stream()
                    .filter(method -> method.getName().equals(name) || SimulationDescriptor.id(method).equals(name))
                    .findFirst()
                    .map(method -> new SimulationMethod(loaded, method));
        } catch (ClassNotFoundException gone) {
            return Optional.empty();
        }
    }

    /** The parameters of the platform, of which a replay has none but system properties. */
    private record Properties() implements ConfigurationParameters {
        @Override
        public Optional<String> get(String key) {
            return Optional.ofNullable(System.getProperty(key));
        }

        @Override
        public Optional<Boolean> getBoolean(String key) {
            return get(key).map(Boolean::parseBoolean);
        }

        @Override
        public Set<String> keySet() {
            return Set.of();
        }
    }
}
