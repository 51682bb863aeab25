package dev.detsim.tests.guide;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.SetChecker;
import dev.detsim.check.SetOp;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;

/** The example of the workload reference that needs no simulation. */
class WorkloadExamplesTest {
    @Test
    void aHistoryNeedsNoSimulation() {
        var store = new ConcurrentSkipListSet<Long>();
        var history = new History<SetOp, List<Long>>();
        history.run("c1", new SetOp.Add(7), () -> {
            store.add(7L);
            return List.of();
        });
        history.run("c2", new SetOp.Read(), () -> List.copyOf(store));
        Anomaly.assertNone(SetChecker.check(history));
    }
}
