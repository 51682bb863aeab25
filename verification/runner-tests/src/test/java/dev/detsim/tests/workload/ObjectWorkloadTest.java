package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DeadlockError;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.check.Operation;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.workload.ObjectWorkload;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated calls on one object, with a plain object as the model. */
@SharesJvms
class ObjectWorkloadTest {

    private static ObjectWorkload<Map<Integer, Integer>> map(Map<Integer, Integer> object) {
        return new ObjectWorkload<Map<Integer, Integer>>(object, HashMap::new)
                .operation("put", (map, key, value) -> map.put(key, value))
                .operation("putIfAbsent", (map, key, value) -> map.putIfAbsent(key, value))
                .operation("get", (map, key) -> map.get(key)).operation("remove", (map, key) -> map.remove(key));
    }

    private static Throwable firstFailure(SimBody body) {
        return LongStream.range(0, 1000).mapToObj(seed -> Simulator.seed(seed).result(body))
                .flatMap(run -> run.failure().stream()).findFirst().orElseThrow();
    }

    @Tag("slow")
    @Simulation(seeds = 100)
    void aConcurrentMapPasses(Sim sim) throws Exception {
        assertThat(map(new ConcurrentSkipListMap<>()).run(sim).operations()).hasSize(18);
    }

    @Tag("slow")
    @Simulation(seeds = 50)
    void exceptionsAndLiveViewsAreResults(Sim sim) throws Exception {
        var history = new ObjectWorkload<Deque<Integer>>(new LinkedBlockingDeque<>(), ArrayDeque::new)
                .action("add", (deque, element) -> deque.add(element)).operation("pop", deque -> deque.pop())
                .operation("toArray", deque -> deque.toArray()).action("clear", deque -> deque.clear()).run(sim);

        assertThat(history.operations()).noneMatch(Operation::isOpen);
    }

    /** A map whose {@code putIfAbsent} takes two atomic steps. */
    private static final class TwoStepMap extends AbstractMap<Integer, Integer> {
        private final Map<Integer, Integer> entries = new ConcurrentHashMap<>();

        @Override
        public @Nullable Integer get(Object key) {
            return entries.get(key);
        }

        @Override
        public @Nullable Integer put(Integer key, Integer value) {
            return entries.put(key, value);
        }

        @Override
        public @Nullable Integer remove(Object key) {
            return entries.remove(key);
        }

        @Override
        public Set<Entry<Integer, Integer>> entrySet() {
            return entries.entrySet();
        }

        @Override
        public @Nullable Integer putIfAbsent(Integer key, Integer value) {
            var present = get(key);
            return present == null ? put(key, value) : present;
        }
    }

    @Tag("slow")
    @Test
    void aCheckThenActRaceIsNotLinearizable() {
        assertThatThrownBy(() -> SeedSweep.seeds(1000).run(sim -> map(new TwoStepMap()).run(sim))).asString()
                .containsPattern("not linearizable.*\n.* returned .*\n(    client.*\n){1,5}  at ")
                .contains("putIfAbsent(");
    }

    private static final class Counter {
        private int value;

        int next() {
            return ++value;
        }
    }

    @Test
    void aClassCanBeItsOwnModel() {
        var failure = firstFailure(
                sim -> new ObjectWorkload<>(new Counter(), Counter::new).operation("next", Counter::next).run(sim));

        assertThat(failure).hasMessageStartingWith("not linearizable")
                .hasMessageContaining("but the model allows only");
    }

    @Test
    void aCallThatBlocksForGoodIsADeadlock() {
        assertThat(firstFailure(sim -> new ObjectWorkload<>(new Semaphore(2), () -> new Semaphore(100))
                .action("acquire", semaphore -> semaphore.acquire()).run(sim))).isInstanceOf(DeadlockError.class);
    }

    @Test
    void aWorkloadWithoutOperationsFails() {
        assertThat(firstFailure(sim -> new ObjectWorkload<>("", String::new).run(sim)))
                .hasMessageContaining("add some with operation");
    }
}
