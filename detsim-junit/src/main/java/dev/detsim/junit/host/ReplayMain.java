package dev.detsim.junit.host;

import dev.detsim.junit.Simulation;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.runner.jvm.ReplayOrder;
import dev.detsim.runner.launch.TestHost;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.trial.Surroundings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.opentest4j.TestAbortedException;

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
    public static void main(String[] args) {
        var order = ReplayOrder.parse(args);
        order.prepare();
        var passed = order.isOrdinary() ? OrdinaryReplay.passes(order.tests()) : passes(order.tests());
        Runtime.getRuntime().exit(passed ? 0 : 1);
    }

    /** Returns the real environment, whose replay scripts start this class. */
    public static Surroundings surroundings() {
        return Surroundings.real(ReplayMain.class);
    }

    /** A case of a parameterized test has two more lines after its method: see {@link LaunchedTest#replayed}. */
    private static boolean passes(Map<String, List<String>> tests) {
        var named = tests.entrySet().iterator().next();
        var lines = named.getValue().getFirst().split("\n");
        var reference = named.getKey() + "#" + lines[0];
        if (SimulatedTest.find(reference).isEmpty()) {
            System.err.println(NOTHING.formatted(tests));
            return false;
        }
        try (var host = new SimulationHost(parameters())) {
            host.run(lines.length == 1 ? TestHost.Case.whole(reference)
                    : new TestHost.Case(reference, Integer.parseInt(lines[1]), lines[2], ""), () -> false);
            return true;
        } catch (Throwable thrown) {
            thrown.printStackTrace(System.err);
            return thrown instanceof TestAbortedException;
        }
    }

    /** Returns the system properties, and the parameters for Jupiter and jqwik that the build had from its properties file. */
    private static Map<String, String> parameters() throws IOException {
        var properties = new Properties();
        try (var file = ClassLoader.getSystemResourceAsStream("junit-platform.properties")) {
            if (file != null) {
                properties.load(file);
            }
        }
        properties.keySet().removeIf(name -> Knob.isMeantBy(name.toString()));
        properties.putAll(System.getProperties());
        return properties.stringPropertyNames().stream()
                .collect(Collectors.toMap(name -> name, properties::getProperty));
    }
}
