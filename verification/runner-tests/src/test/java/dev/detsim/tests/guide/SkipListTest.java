package dev.detsim.tests.guide;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.ObjectWorkload;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

class SkipListTest {
    @Simulation(seeds = 100)
    void behavesLikeAMap(Sim sim) throws Exception {
        new ObjectWorkload<Map<Integer, Integer>>(new ConcurrentSkipListMap<>(), HashMap::new)
                .operation("put", (map, key, value) -> map.put(key, value))
                .operation("get", (map, key) -> map.get(key))
                .operation("remove", (map, key) -> map.remove(key))
                .run(sim);
    }
}
