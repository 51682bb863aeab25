package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.trace.CounterNames;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A timeout of 500 ms that is ten times the real duration never expires, however the test waits. */
class GenerousTimeoutsTest {
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** The ways in which a test waits for a result. */
    private enum Waiting {
        BLOCKS, SLEEPS, SPINS;

        long await(Future<Long> work) throws InterruptedException, ExecutionException, TimeoutException {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (this != BLOCKS && !work.isDone() && System.nanoTime() - end < 0) {
                if (this == SLEEPS) {
                    Thread.sleep(1);
                }
            }
            return work.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void finiteWorkEndsInTimeWithTheRealResult(Computation work) throws InterruptedException, ExecutionException {
        long real = work.run();

        for (int seed = 0; seed < 12; seed++) {
            Waiting waiting = Waiting.values()[seed % Waiting.values().length];
            Simulator.seed(seed).named(work.name())
                    .run(_ -> assertThat(waiting.await(Computation.start(work::run))).isEqualTo(real));
        }
    }

    @Test
    void thePriceOfWorkDoesNotDependOnHowTheTestWaits() {
        for (int seed = 0; seed < 2; seed++) {
            var simulator = Simulator.seed(seed).delays(Delays.NONE);
            var sum = new AtomicLong();
            var blocking = simulator.result(_ -> increments(sum).get());
            var polling = simulator.result(sim -> sim.eventually("the sum", TIMEOUT, increments(sum)::isDone));

            assertThat(blocking.nanos()).isBetween(5_000_000L, 6_000_000L);
            assertThat(blocking.counters()).doesNotContainKey(CounterNames.SPED_UP_MILLIS);
            assertThat(polling.nanos()).isBetween(5_000_000L, 20_000_000L);
        }
    }

    @Test
    void aRunCountsTheTimeByWhichItsClockWasSpedUp() {
        RunResult run = Simulator.seed(0).delays(Delays.NONE).result(_ -> {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            while (System.nanoTime() - end < 0) {
                Thread.onSpinWait();
            }
        });

        assertThat(run.counters().get(CounterNames.SPED_UP_MILLIS)).isBetween(450L, 500L);
    }

    private static Future<Long> increments(AtomicLong sum) {
        return Computation.start(() -> {
            for (int i = 0; i < 1_000_000; i++) {
                sum.incrementAndGet();
            }
            return sum.get();
        });
    }

    @Test
    void aShortSleepIsEnoughForANodeToStart() {
        for (int seed = 0; seed < 200; seed++) {
            Simulator.seed(seed).run(sim -> {
                var started = new AtomicLong();
                sim.node("n").main(() -> started.set(relay(new ConcurrentHashMap<>(), 5))).start();
                Thread.sleep(50);
                assertThat(started).hasPositiveValue();
            });
        }
    }

    /** Each hand-over can be delayed, and the delays of all threads add up. */
    private static SimBody relay(Duration timeout) {
        return _ -> Computation.start(() -> relay(new ConcurrentHashMap<>(), 30)).get(timeout.toNanos(),
                TimeUnit.NANOSECONDS);
    }

    private static long relay(ConcurrentHashMap<Integer, Long> map, int left)
            throws InterruptedException, ExecutionException {
        map.put(left, map.getOrDefault(left + 1, 0L) + 1);
        map.remove(left + 1);
        return left == 0 ? map.size() : Computation.start(() -> relay(map, left - 1)).get();
    }

    @Test
    void delaysExpireOnlyShortTimeouts() {
        assertThat(LongStream.range(0, 200).mapToObj(seed -> Simulator.seed(seed).result(relay(TIMEOUT))))
                .allMatch(RunResult::passed);
        assertThat(LongStream.range(0, 40).mapToObj(seed -> Simulator.seed(seed).result(relay(Duration.ofMillis(30)))))
                .anyMatch(run -> run.failure().orElse(null) instanceof TimeoutException);
    }
}
