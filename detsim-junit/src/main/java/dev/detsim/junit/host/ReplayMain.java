package dev.detsim.junit.host;

import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.runner.jvm.ReplayOrder;
import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.runner.plan.Surroundings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        var requested = ReplayParameters.takeRequested();
        var passed =
                order.isOrdinary() ? OrdinaryReplay.passes(order.tests(), requested) : passes(order.tests(), requested);
        Runtime.getRuntime().exit(passed ? 0 : 1);
    }

    /** Returns the real environment, whose replay scripts start this class. */
    public static Surroundings surroundings() {
        return Surroundings.real(ReplayMain.class);
    }

    /** Returns the real environment for a test run with these configuration parameters, which its replay scripts repeat. */
    public static Surroundings surroundings(Map<String, String> parameters) {
        var real = surroundings();
        return new Surroundings(real.runner(), real.jvms(), real.clocks(), real.console(), real.environment(),
                real.system(), real.start(), new ReplayParameters(real.replays(), parameters));
    }

    /** A case of a parameterized test has two more lines after its method: see {@link LaunchedTest#replayed}. */
    private static boolean passes(Map<String, List<String>> tests, Map<String, String> requested) {
        var named = tests.entrySet().iterator().next();
        var lines = named.getValue().getFirst().split("\n");
        var reference = named.getKey() + "#" + lines[0];
        if (SimulatedTest.find(reference).isEmpty()) {
            System.err.println(NOTHING.formatted(tests));
            return false;
        }
        var parameters = new TreeMap<>(ReplayParameters.implicit());
        parameters.putAll(requested);
        try (var host = new SimulationHost(parameters)) {
            host.run(lines.length == 1 ? TestHost.Case.whole(reference)
                    : new TestHost.Case(reference, Integer.parseInt(lines[1]), lines[2], ""), () -> false);
            return true;
        } catch (Throwable thrown) {
            thrown.printStackTrace(System.err);
            return thrown instanceof TestAbortedException;
        }
    }
}
