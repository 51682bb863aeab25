package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import dev.detsim.runner.jvm.ReplayOrder;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.trial.Surroundings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    private ReplayMain() {
    }

    /** Takes what {@link ReplayOrder} writes. */
    public static void main(String[] args) throws ReflectiveOperationException {
        var order = ReplayOrder.parse(args);
        order.prepare();
        var passed = order.isOrdinary() ? OrdinaryReplay.passes(order.tests()) : passes(order.tests());
        Runtime.getRuntime().exit(passed ? 0 : 1);
    }

    /** Returns the real environment, whose replay scripts start this class. */
    public static Surroundings surroundings() {
        return Surroundings.real(ReplayMain.class);
    }

    private static boolean passes(Map<String, List<String>> tests) throws ReflectiveOperationException {
        var found = tests.entrySet().stream().flatMap(one -> one.getValue().stream()
                .flatMap(method -> simulation(one.getKey(), method).stream())).findFirst();
        if (found.isEmpty()) {
            System.err.println(NOTHING.formatted(tests));
            return false;
        }
        var around = surroundings();
        try (var runner = new SubjectRunner(around, around.settings(around.options()))) {
            var test = found.get();
            var outcome = runner
                    .run(test, AnnotationDefaults.of(test.test().getAnnotation(Simulation.class)), _ -> false).whole();
            outcome.thrown().ifPresent(thrown -> thrown.printStackTrace(System.err));
            return !outcome.isFailed();
        }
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
}
