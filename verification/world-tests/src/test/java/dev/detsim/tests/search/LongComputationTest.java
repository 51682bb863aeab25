package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test's thread that computes alone gets fewer scheduling points and delays. That must not hide the races in or after the computation. */
@Tag("slow")
class LongComputationTest {
    private static final int SEEDS = 40;

    /** Two counters that must be equal. */
    private record Pair(AtomicInteger left, AtomicInteger right) {
        Pair() {
            this(new AtomicInteger(), new AtomicInteger());
        }

        void increment(int times) {
            for (int i = 0; i < times; i++) {
                left.incrementAndGet();
                right.incrementAndGet();
            }
        }

        void check() {
            assertThat(left.get()).isLessThanOrEqualTo(right.get());
        }
    }

    private static List<RunResult> failures(SimBody body) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> Simulator.seed(seed).delays(Delays.NONE).result(body))
                .filter(run -> !run.passed()).toList();
    }

    private static void readerWakesDuringIt() throws InterruptedException {
        var pair = new Pair();
        pair.increment(100_000);
        var reader = Thread.ofPlatform().start(() -> {
            LockSupport.parkNanos(1_000_000);
            pair.check();
        });
        pair.increment(150_000);
        reader.join();
    }

    @Test
    void aThreadThatATimerWakesInterruptsIt() {
        assertThat(failures(_ -> readerWakesDuringIt())).hasSizeGreaterThan(SEEDS / 8);
    }

    /** Asserts that preemptions alone find a race right after {@code computesAndStarts}. It takes the other thread's task. */
    private static void assertRaceIsFound(Function<Runnable, Thread> computesAndStarts) {
        SimBody body = _ -> {
            var seats = new AtomicInteger(1);
            Runnable book = () -> seats.addAndGet(seats.get() > 0 ? -1 : 0);
            var other = computesAndStarts.apply(book);
            book.run();
            other.join();
            assertThat(seats).hasValue(0);
        };
        assertThat(LongStream.range(0, 150)
                .filter(seed -> !Simulator.seed(seed).delays(Delays.NONE).result(body).passed()).limit(3)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRaceWithAThreadThatStartsAfterItIsFound(boolean isVirtual) {
        assertRaceIsFound(task -> {
            new Pair().increment(65_000);
            return (isVirtual ? Thread.ofVirtual() : Thread.ofPlatform()).start(task);
        });
    }

    @Test
    void aRaceWithAThreadThatWaitsForItsMonitorIsFound() {
        assertRaceIsFound(task -> {
            var pair = new Pair();
            synchronized (pair) {
                var other = Thread.ofPlatform().start(() -> {
                    synchronized (pair) {
                        task.run();
                    }
                });
                pair.increment(65_000);
                return other;
            }
        });
    }

    /** Only a delay lets the reader see the race. If the earlier visits to its site counted, that delay would be 2,000 times less likely. */
    @Test
    void codeThatHasRunAloneIsDelayedLikeNewCode() {
        SimBody body = _ -> {
            var pair = new Pair();
            for (int i = 0; i < 20_000; i++) {
                pair.left.set(0);
            }
            pair.increment(2_000);
            var reader = Thread.ofPlatform().start(() -> {
                LockSupport.parkNanos(1_000_000);
                pair.check();
            });
            pair.increment(2);
            reader.join();
        };
        assertThat(LongStream.range(0, 400).filter(seed -> !Simulator.seed(seed).result(body).passed()).limit(3))
                .hasSize(3);
    }

    /** A run that writes or reads a plan counts every visit, and other runs skip those to hot sites. */
    @Test
    void itsPlanIsTheSameRun(@TempDir Path directory) throws IOException {
        SimBody body = _ -> readerWakesDuringIt();
        var plan = directory.resolve("plan");
        for (int seed = 0; seed < 12; seed++) {
            long hash = Simulator.seed(seed).result(body).hash();
            assertThat(Simulator.seed(seed).planTo(plan).result(body).hash()).isEqualTo(hash);
            assertThat(Simulator.plan(plan).result(body).hash()).isEqualTo(hash);
        }
    }
}
