package dev.detsim.tests.guide;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.DeterministicModel;
import dev.detsim.check.DeterministicModel.Answer;
import dev.detsim.check.History;
import dev.detsim.check.Linearizability;
import dev.detsim.check.SetChecker;
import dev.detsim.check.SetOp;
import dev.detsim.check.UniqueIdChecker;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.ObjectWorkload;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The examples of the pages on invariants and workloads. */
class InvariantExamplesTest {
    @Simulation(seeds = 10)
    void aTestRecordsItsOwnHistory(Sim sim) throws Exception {
        var tickets = new AtomicInteger();
        var repeated = new AtomicInteger();
        Set<Integer> numbers = ConcurrentHashMap.newKeySet();
        var history = new History<String, Integer>();
        sim.always("no number is given twice", () -> repeated.get() == 0);
        for (Node node : sim.nodes("client", 2)) {
            String client = node.name();
            node.main(() -> {
                while (true) {
                    int number =
                            history.run(client, "next", tickets::incrementAndGet, e -> e instanceof ConnectException);
                    repeated.addAndGet(numbers.add(number) ? 0 : 1);
                    Thread.sleep(100);
                }
            }).start();
        }
        Thread.sleep(1000);

        int before = numbers.size();
        sim.eventually("numbers again", Duration.ofSeconds(5), () -> numbers.size() > before);
        Linearizability.verify(history, new Counter());
        Anomaly.assertNone(UniqueIdChecker.check(history));
    }

    record Counter() implements DeterministicModel<Integer, String, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public Answer<Integer, Integer> apply(Integer last, String input) {
            return new Answer<>(last + 1, last + 1);
        }
    }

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
