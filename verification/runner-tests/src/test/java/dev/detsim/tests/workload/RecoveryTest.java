package dev.detsim.tests.workload;

import static dev.detsim.tests.workload.ResultsTest.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.check.Delivery;
import dev.detsim.check.Isolation;
import dev.detsim.check.Ordering;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.KeyValueWorkload;
import dev.detsim.workload.ListAppendWorkload;
import dev.detsim.workload.QueueWorkload;
import dev.detsim.workload.SetWorkload;
import dev.detsim.workload.Workload;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for the time after the faults, each with a system that it must accept and one that it must not. */
class RecoveryTest {

    /** Turns the true result of a read into the one that the client gets. */
    interface Read {
        List<Long> of(List<Long> stored) throws Exception;
    }

    static SetWorkload set(Read read) {
        var stored = new ConcurrentSkipListSet<Long>();
        return new SetWorkload(client -> new SetWorkload.Client() {
            @Override
            public void add(long element) {
                stored.add(element);
            }

            @Override
            public List<Long> read() throws Exception {
                return read.of(List.copyOf(stored));
            }
        });
    }

    static Workload<?, ?, ?> lists(Read read) {
        var lists = new HashMap<String, List<Long>>();
        return new ListAppendWorkload(Isolation.SERIALIZABLE, client -> new ListAppendWorkload.Client() {
            private final Map<String, List<Long>> own = new HashMap<>(lists);

            @Override
            public List<Long> read(String key) throws Exception {
                return read.of(own.getOrDefault(key, List.of()));
            }

            @Override
            public void append(String key, long value) {
                own.merge(key, List.of(value), (old, last) -> Stream.concat(old.stream(), last.stream()).toList());
            }

            @Override
            public void commit() {
                lists.putAll(own);
            }
        }).clients(1);
    }

    private static KeyValueWorkload keyValue(long millis, Predicate<String> isUnreadable) {
        var values = new ConcurrentHashMap<String, String>();
        return new KeyValueWorkload(client -> new KeyValueWorkload.Client() {
            @Override
            public @Nullable String get(String key) throws Exception {
                Thread.sleep(millis);
                if (isUnreadable.test(key)) {
                    throw new IOException("cannot read " + key);
                }
                return values.get(key);
            }

            @Override
            public void put(String key, String value) throws Exception {
                Thread.sleep(millis);
                values.put(key, value);
            }
        });
    }

    /** A queue that rejects a send while it is full, and delivers a message again after {@code redelivery}. */
    private static QueueWorkload queue(Sim sim, Delivery delivery, Duration redelivery) {
        var waiting = new ArrayBlockingQueue<Long>(1);
        var due = new ConcurrentHashMap<Long, Duration>();
        return QueueWorkload.queue(delivery, Ordering.NONE, client -> new QueueWorkload.Client() {
            @Override
            public void send(long message) {
                waiting.add(message);
            }

            @Override
            public void poll(LongConsumer handler) {
                due.forEach((message, time) -> {
                    if (time.compareTo(sim.now()) < 0 && due.remove(message, time)) {
                        handler.accept(message);
                    }
                });
                Optional.ofNullable(waiting.poll()).ifPresent(message -> {
                    due.put(message, sim.now().plus(redelivery));
                    handler.accept(message);
                });
            }
        });
    }

    @Test
    void theFinalReadsMayTakeLongerThanTheTimeoutAndTheRecovery() {
        var calls = new AtomicLong();
        assertThat(outcome(keyValue(30, _ -> false).keys(200)::run)).isEqualTo("passed");
        assertThat(outcome(keyValue(500, _ -> calls.incrementAndGet() % 20 == 0).keys(200)::run)).isEqualTo("passed");
        assertThat(outcome(lists(list -> {
            Thread.sleep(500);
            return list;
        })::run)).isEqualTo("passed");
    }

    @Test
    void oneKeyThatStaysUnreadableFails() {
        assertThat(outcome(keyValue(1, "k150"::equals).keys(200)::run)).contains("too few operations",
                "cannot read k150");
    }

    @Simulation(seeds = 5, races = "off")
    void aShortRecoveryLeavesTimeForEachKindOfOperation(Sim sim) throws Exception {
        keyValue(300, _ -> false).clients(1).recovery(Duration.ofMillis(200)).run(sim);
    }

    @Simulation(seeds = 10, races = "off")
    void aFullQueueRecoversOnceItIsPolled(Sim sim) throws Exception {
        queue(sim, Delivery.EXACTLY_ONCE, Duration.ofDays(1)).clients(1).operations(10).run(sim);
    }

    @ParameterizedTest
    @CsvSource({"EXACTLY_ONCE, duplicate", "AT_MOST_ONCE, duplicate", "AT_LEAST_ONCE, passed"})
    void aLateRedeliveryIsADuplicate(Delivery delivery, String expected) {
        assertThat(outcome(sim -> queue(sim, delivery, Duration.ofSeconds(30)).run(sim))).contains(expected);
    }

    @Simulation(seeds = 1, timeLimit = "15s", races = "off")
    void theWaitForRedeliveriesRespectsTheTimeLimit(Sim sim) throws Exception {
        queue(sim, Delivery.EXACTLY_ONCE, Duration.ofDays(1)).run(sim);
    }

    /** An episode takes 10 s, plus 0.6 s for each send that the full queue rejects during recovery. */
    @Simulation(seeds = 3, races = "off")
    void manyQueueWorkloadsFitIntoOneRun(Sim sim) throws Exception {
        sim.episodes(42,
                number -> queue(sim, Delivery.EXACTLY_ONCE, Duration.ofDays(1)).operations(5).episode(number).run(sim));
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "3, 3", "3, 8"})
    void aLuckyRoundOfReadsDoesNotHideAnEmptyReplica(int clients, int replicas) {
        var reads = new AtomicLong();
        assertThat(outcome(
                set(stored -> reads.incrementAndGet() % replicas == 0 ? List.of() : stored).clients(clients)::run))
                .contains("lost: ");
    }

    @Test
    void aReplicaMayCatchUpAtTheLastMoment() {
        assertThat(outcome(sim -> set(stored -> sim.now().toMillis() < 69_900 ? List.of() : stored).run(sim)))
                .isEqualTo("passed");
        assertThat(outcome(sim -> set(stored -> sim.now().toMillis() < 72_000 ? List.of() : stored).run(sim)))
                .contains("lost: ");
    }

    @Simulation(seeds = 1, timeLimit = "60s", races = "off")
    void slowReadsAreNotRepeatedForLong(Sim sim) throws Exception {
        set(stored -> {
            Thread.sleep(2000);
            return sim.now().toSeconds() < 25 ? List.of() : stored;
        }).clients(1).run(sim);
    }

    @ParameterizedTest
    @CsvSource({"90, passed", "500, too few operations"})
    void aReadThatOnlyConfirmsMayBeRetriedAfterTheDeadline(int backAtSeconds, String expected) {
        assertThat(outcome(sim -> set(stored -> {
            long seconds = sim.now().toSeconds();
            if (seconds >= 71 && seconds < backAtSeconds) {
                throw new IOException("busy");
            }
            return seconds < 69 ? List.of() : stored;
        }).run(sim))).contains(expected);
    }

    /** Like a {@code LongAdder}, it is not linearizable: a read can include an add and miss an earlier one, if both overlap the read. */
    @Simulation(seeds = 5, races = "off")
    void aStripedCounterPasses(Sim sim) throws Exception {
        var stripes = new AtomicLongArray(3);
        new CounterWorkload(client -> new CounterWorkload.Client() {
            @Override
            public void add(long delta) {
                stripes.addAndGet(client, delta);
            }

            @Override
            public long read() throws InterruptedException {
                long first = stripes.get(0);
                Thread.sleep(150);
                return first + stripes.get(1) + stripes.get(2);
            }
        }).run(sim);
    }
}
