package dev.detsim.tests.guide;

import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.SetChecker;
import dev.detsim.check.SetOp;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.ObjectWorkload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.junit.jupiter.api.Test;

/** The shorter examples of the page on workloads. */
class WorkloadExamplesTest {
    @Simulation(seeds = 100)
    void behavesLikeAHashMap(Sim sim) throws Exception {
        new ObjectWorkload<Map<Integer, Integer>>(new ConcurrentSkipListMap<>(), HashMap::new)
                .operation("put", (map, key, value) -> map.put(key, value))
                .operation("get", (map, key) -> map.get(key))
                .operation("remove", (map, key) -> map.remove(key))
                .run(sim);
    }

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
