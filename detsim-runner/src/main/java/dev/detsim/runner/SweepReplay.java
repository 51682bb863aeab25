package dev.detsim.runner;

import dev.detsim.runner.jvm.ReplayOrder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.opentest4j.TestAbortedException;

/** The main class of the replay script of a {@link SeedSweep}. It exits with status 1 if the seed fails. */
final class SweepReplay {
    private SweepReplay() {
    }

    /** Takes the arguments that {@link ReplayOrder} writes. */
    public static void main(String[] arguments) {
        var order = ReplayOrder.parse(arguments);
        order.prepare();
        Runtime.getRuntime().exit(passes(order.tests().entrySet().iterator().next()) ? 0 : 1);
    }

    private static boolean passes(Map.Entry<String, List<String>> test) {
        try {
            SharedRunner.run(SweepSubject.decode(test.getValue().getFirst()));
            return true;
        } catch (IOException | ClassNotFoundException e) {
            System.err.printf(
                    "detsim: the body of the sweep in [%s] was not found: expected the lambda that it had when it failed,"
                            + " with the same captured variables. Rerun the sweep. Cause: %s%n",
                    test.getKey(), e);
            return false;
        } catch (AssertionError | TestAbortedException e) {
            e.printStackTrace(System.err);
            return e instanceof TestAbortedException;
        }
    }
}
