package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.DoubleAccumulator;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A size, sum or copy of a concurrent collection is no snapshot. Each program here relies on a bound that every snapshot would keep. */
@Tag("slow")
class WeakReadsTest {
    private static final int SEEDS = 200;
    private static final int ROUNDS = 20;
    private static final String FINE = " with plain memory";

    record Case(String name, SimBody body) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static boolean fails(SimBody body, String points, int seeds) {
        return IntStream.range(0, seeds).anyMatch(seed -> !run(seed, points, body).passed());
    }

    private static RunResult run(int seed, String points, SimBody body) {
        var plan = PlanText.parse("format 9\nseed " + seed + "\nswitches accesses 0 starts 4 others 16" + points);
        return Worlds.run(RunOptions.of(plan), body);
    }

    static Stream<Case> weakReads() {
        return Stream.of(counters(), copies("ConcurrentLinkedQueue", ConcurrentLinkedQueue::new),
                copies("ConcurrentLinkedDeque", ConcurrentLinkedDeque::new),
                copies("LinkedTransferQueue", LinkedTransferQueue::new), maps()).flatMap(cases -> cases);
    }

    @ParameterizedTest
    @MethodSource("weakReads")
    void isNoSnapshotInSeedsWithPointsInPlainMemory(Case read) {
        assertThat(fails(read.body, FINE, SEEDS)).isTrue();
        assertThat(fails(read.body, "", 5)).isFalse();
    }

    @Test
    void aQueueWithALockGivesSnapshots() {
        assertThat(fails(_ -> rotate(new LinkedBlockingQueue<>(), queue -> new ArrayList<>(queue).size()), FINE, SEEDS))
                .isFalse();
    }

    @Test
    void countsAreExactOnceTheWritersHaveEnded() {
        assertThat(fails(_ -> {
            for (Map<Integer, Integer> map : sharedMaps()) {
                handOver(key -> map.put(key, key), map::remove, () -> map.size() <= ROUNDS);
                assertThat(map.size()).isZero();
            }
        }, FINE, 50)).isFalse();
    }

    @Test
    void aKillLeavesTheSizeOfASharedMapRight() {
        assertThat(fails(sim -> {
            for (Map<Integer, Integer> map : sharedMaps()) {
                Node node = sim.node(map.getClass().getSimpleName()).main(() -> {
                    for (int key = 0; key < ROUNDS; key++) {
                        map.put(key, key);
                    }
                }).start();
                while (!map.containsKey(1)) {
                    Thread.onSpinWait();
                }
                node.kill();
                Thread.sleep(1000);
                assertThat(map.size()).isEqualTo(map.keySet().toArray().length);
            }
        }, FINE, 50)).isFalse();
    }

    @Test
    void aMapCanHaveAnEntryThatItsSizeLacks() {
        for (int kind : List.of(0, 1)) {
            assertThat(fails(_ -> {
                var map = sharedMaps().get(kind);
                check(() -> !map.containsKey(1) || map.size() == 1, () -> map.put(1, 1));
            }, FINE, SEEDS)).isTrue();
        }
    }

    /** Tests collect the outcomes of their seeds in this way. */
    @Test
    void writesToCollectionsThatOutliveARunDoNotChangeTheNext() {
        for (int seed = 0; seed < 30; seed++) {
            var maps = sharedMaps();
            var adder = new LongAdder();
            IntConsumer write = key -> {
                maps.forEach(map -> map.put(16 * key, key));
                adder.increment();
            };
            SimBody body = _ -> handOver(write, write, () -> true);
            assertThat(run(seed, FINE, body).hash()).isEqualTo(run(seed, FINE, body).hash());
        }
    }

    private static List<Map<Integer, Integer>> sharedMaps() {
        return List.of(new ConcurrentHashMap<>(), new ConcurrentSkipListMap<>());
    }

    private static Stream<Case> counters() {
        return Stream.of(new Case("ConcurrentHashMap.isEmpty", _ -> {
            var map = new ConcurrentHashMap<>(Map.of(-1, 0));
            handOver(key -> map.put(key, 0), key -> map.remove(key), () -> !map.isEmpty());
        }), new Case("newKeySet.size", _ -> {
            var set = ConcurrentHashMap.<Integer>newKeySet();
            set.add(-1);
            handOver(key -> set.add(key), key -> set.remove(key), () -> set.size() > 0);
        }), new Case("ConcurrentSkipListMap.size", _ -> {
            var map = new ConcurrentSkipListMap<>(Map.of(-1, 0));
            handOver(key -> map.put(key, 0), key -> map.remove(key), () -> map.size() > 0);
        }), adder("LongAdder.sum", false), adder("LongAdder.sumThenReset", true),
                doubleAdder("DoubleAdder.sum", false), doubleAdder("DoubleAdder.sumThenReset", true),
                accumulator("LongAccumulator.get", false), accumulator("LongAccumulator.getThenReset", true),
                doubleAccumulator("DoubleAccumulator.get", false),
                doubleAccumulator("DoubleAccumulator.getThenReset", true));
    }

    private static Case adder(String name, boolean resets) {
        return new Case(name, _ -> {
            var adder = new LongAdder();
            gauge(change -> adder.add(change), resets, () -> (int) (resets ? adder.sumThenReset() : adder.sum()));
        });
    }

    private static Case doubleAdder(String name, boolean resets) {
        return new Case(name, _ -> {
            var adder = new DoubleAdder();
            gauge(change -> adder.add(change), resets, () -> (int) (resets ? adder.sumThenReset() : adder.sum()));
        });
    }

    private static Case accumulator(String name, boolean resets) {
        return new Case(name, _ -> {
            var sum = new LongAccumulator(Long::sum, 0);
            gauge(change -> sum.accumulate(change), resets, () -> (int) (resets ? sum.getThenReset() : sum.get()));
        });
    }

    private static Case doubleAccumulator(String name, boolean resets) {
        return new Case(name, _ -> {
            var sum = new DoubleAccumulator(Double::sum, 0);
            gauge(change -> sum.accumulate(change), resets, () -> (int) (resets ? sum.getThenReset() : sum.get()));
        });
    }

    /** Each decrement follows its increment, so the total is never negative. */
    private static void gauge(IntConsumer add, boolean resets, Supplier<Integer> read) throws InterruptedException {
        int[] total = {0};
        handOver(_ -> add.accept(1), _ -> add.accept(-1), () -> {
            total[0] = (resets ? total[0] : 0) + read.get();
            return total[0] >= 0;
        });
    }

    /** One thread adds each number, another then removes it, and the caller checks meanwhile. */
    private static void handOver(IntConsumer add, IntConsumer remove, BooleanSupplier holds)
            throws InterruptedException {
        var added = new Semaphore(0);
        Thread.ofPlatform().start(() -> IntStream.range(0, ROUNDS).forEach(key -> {
            add.accept(key);
            added.release();
        }));
        check(holds, () -> IntStream.range(0, ROUNDS).forEach(key -> {
            added.acquireUninterruptibly();
            remove.accept(key);
        }));
    }

    private static void check(BooleanSupplier holds, Runnable changes) throws InterruptedException {
        Thread writer = Thread.ofPlatform().start(changes);
        for (int i = 0; i < 5 * ROUNDS; i++) {
            assertThat(holds.getAsBoolean()).isTrue();
        }
        writer.join();
    }

    private static Stream<Case> copies(String type, Supplier<Queue<Integer>> create) {
        return Stream.of(new Case(type + ".size", _ -> rotate(create.get(), queue -> queue.size())),
                new Case(type + " copied", _ -> rotate(create.get(), queue -> new ArrayList<>(queue).size())),
                new Case(type + ".stream", _ -> rotate(create.get(), queue -> queue.stream().toList().size())),
                new Case(type + ".forEach", _ -> rotate(create.get(), queue -> {
                    var copy = Stream.<Integer>builder();
                    queue.forEach(copy);
                    return copy.build().toList().size();
                })));
    }

    /** The queue never has more than three elements. */
    private static void rotate(Queue<Integer> queue, ToIntFunction<Queue<Integer>> size) throws InterruptedException {
        queue.addAll(List.of(1, 2, 3));
        check(() -> size.applyAsInt(queue) <= 3,
                () -> IntStream.range(0, ROUNDS).forEach(_ -> queue.add(queue.remove())));
    }

    private static Stream<Case> maps() {
        return Stream.of(new Case("ConcurrentHashMap copied", _ -> {
            var map = new ConcurrentHashMap<Integer, Integer>();
            moveDown(map, () -> new ArrayList<>(map.values()).contains(1));
        }), new Case("ConcurrentHashMap.containsValue", _ -> {
            var map = new ConcurrentHashMap<Integer, Integer>();
            moveDown(map, () -> map.containsValue(1));
        }), new Case("ConcurrentSkipListMap copied", _ -> {
            var map = new ConcurrentSkipListMap<>(Map.of(5, 0));
            moveDown(map, () -> List.copyOf(map.values()).contains(1));
        }), new Case("ConcurrentSkipListMap.containsValue", _ -> {
            var map = new ConcurrentSkipListMap<>(Map.of(5, 0));
            moveDown(map, () -> map.containsValue(1));
        }), new Case("ConcurrentSkipListMap.forEach", _ -> {
            var map = new ConcurrentSkipListMap<>(Map.of(5, 0));
            moveDown(map, () -> {
                var values = Stream.<Integer>builder();
                map.forEach((_, value) -> values.add(value));
                return values.build().anyMatch(value -> value == 1);
            });
        }), new Case("a sub-map's size", _ -> {
            var map = new ConcurrentSkipListMap<>(Map.of(5, 0));
            moveDown(map, () -> map.headMap(20).size() >= 2);
        }));
    }

    /** The value 1 moves to lower keys, and is always under at least one of them. */
    private static void moveDown(Map<Integer, Integer> map, BooleanSupplier holds) throws InterruptedException {
        map.put(10, 1);
        map.putIfAbsent(5, 0);
        check(holds, () -> {
            map.put(1, 1);
            map.remove(10);
        });
    }
}
