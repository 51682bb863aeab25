package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ObjectWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.UniqueIdWorkload;
import dev.detsim.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A large workload gets a verdict at a cost that fits its size. One that could never finish fails before it starts. */
class SizeTest {
    private static final int HUGE = Integer.MAX_VALUE;

    private static String failureOf(Supplier<Workload<?, ?, ?>> workload) {
        return Simulator.seed(0).result(sim -> workload.get().run(sim)).failure().orElseThrow().toString();
    }

    /** Only its last call reveals which one was the first. The first call on the object under test is overtaken, and all calls overlap. */
    private static final class LateReveal {
        static final int CALLS = 60;

        private final AtomicBoolean hasStarted = new AtomicBoolean();
        private final int millis;
        private final int error;
        private int calls;
        private int first;

        LateReveal(int millis, int error) {
            this.millis = millis;
            this.error = error;
        }

        int call(int argument) throws InterruptedException {
            if (millis > 0) {
                Thread.sleep(hasStarted.getAndSet(true) ? millis : 3L * millis);
            }
            synchronized (this) {
                first = calls++ == 0 ? argument : first;
                return calls == CALLS ? first + error : 0;
            }
        }

        @Override
        public String toString() {
            return first + " after " + calls;
        }
    }

    private static Workload<?, ?, ?> lateReveal(int error) {
        return new ObjectWorkload<>(new LateReveal(20, error), () -> new LateReveal(0, 0))
                .operation("call", (object, argument) -> object.call(argument)).arguments(1000)
                .operations(LateReveal.CALLS / 3);
    }

    @Test
    @Tag("slow")
    void aHistoryWithTooManyOrdersPassesOnlyIfOneExplainsIt() {
        assertThat(Simulator.seed(0).result(sim -> lateReveal(0).run(sim)).failure()).isEmpty();
        assertThat(failureOf(() -> lateReveal(5000))).contains(
                "undecided: the calls of [3] clients with [20] operations each have too many possible orders");
    }

    @Test
    void anObjectMayHaveManyClients() {
        assertThat(Simulator.seed(0)
                .result(sim -> new ObjectWorkload<Map<Integer, Integer>>(new ConcurrentSkipListMap<>(), HashMap::new)
                        .operation("put", (map, key, value) -> map.put(key, value))
                        .operation("get", (map, key) -> map.get(key)).operation("remove", (map, key) -> map.remove(key))
                        .clients(30).run(sim))
                .failure()).isEmpty();
    }

    @Test
    @Tag("slow")
    void theElementsThatASetWorkloadReadsGrowInProportionToItsOperations() {
        assertThat(elementsRead(4000)).isLessThan(6 * elementsRead(1000));
    }

    private static long elementsRead(int operations) {
        var read = new AtomicLong();
        Simulator.seed(0).run(sim -> {
            var elements = new ConcurrentLinkedQueue<Long>();
            new SetWorkload(_ -> new SetWorkload.Client() {
                @Override
                public void add(long element) {
                    elements.add(element);
                }

                @Override
                public List<Long> read() {
                    var copy = List.copyOf(elements);
                    read.addAndGet(copy.size());
                    return copy;
                }
            }).clients(2).operations(operations / 2).run(sim);
        });
        return read.get();
    }

    @Test
    void tooManyOperationsAreAnError() {
        assertThat(failureOf(() -> new UniqueIdWorkload(_ -> () -> 1).operations(HUGE))).contains(
                "[3] clients with [2147483647] operations each: expected at most 10000000 in total. Lower Workload.operations");
        assertThat(failureOf(() -> new UniqueIdWorkload(_ -> () -> 1).clients(HUGE))).contains("[2147483647] clients");
        assertThat(failureOf(() -> new ObjectWorkload<>("", String::new).operation("length", String::length)
                .clients(1 << 16).operations(1 << 16))).contains("[65536] operations");
        assertThat(failureOf(() -> new KeyValueWorkload(_ -> {
            throw new AssertionError("a client has connected");
        }).keys(HUGE))).contains("[2147483647] final reads");
    }
}
