package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Other threads may run before a thread accesses what they can see, however it is shared. */
class AccessPointsTest {
    private static final int SEEDS = 1_000;

    static Iterable<Cell.Kind> kinds() {
        return Cell.Kind.ALL;
    }

    private static boolean fails(long seed, SimBody body) {
        return Simulator.seed(seed).result(body).failure().isPresent();
    }

    private static void together(Runnable task) throws InterruptedException {
        Thread other = new Thread(task);
        other.start();
        task.run();
        other.join();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void anUpdateInTwoAccessesIsLostUnderSomeSeed(Cell.Kind kind) {
        assertThat(LongStream.range(0, SEEDS).anyMatch(seed -> fails(seed, _ -> {
            Cell cell = kind.made().get();
            together(cell::add);
            assertThat(cell.get()).isEqualTo(2);
        }))).isTrue();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("kinds")
    void underALockNoneIsLost(Cell.Kind kind) {
        assertThat(LongStream.range(0, SEEDS / 10).filter(seed -> fails(seed, _ -> {
            Cell cell = kind.made().get();
            Object lock = new Object();
            together(() -> {
                synchronized (lock) {
                    cell.add();
                }
            });
            assertThat(cell.get()).isEqualTo(2);
        }))).isEmpty();
    }

    /** What another thread does 50 ms later ends the loop: time goes on although nobody blocks. */
    @ParameterizedTest
    @MethodSource("kinds")
    void aLoopThatWaitsForItEnds(Cell.Kind kind) {
        assertThat(fails(1, _ -> {
            Cell cell = kind.made().get();
            Thread other = new Thread(() -> {
                sleep(50);
                cell.add();
            });
            other.start();
            spinUntil(() -> cell.get() > 0);
        })).isFalse();
    }

    private static void spinUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            // again
        }
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The other waits for the monitor, and is let in although the thread in the loop never blocks. */
    @Test
    void whoSpinsOnAMonitorStarvesNobody() {
        assertThat(LongStream.range(0, 50).filter(seed -> fails(seed, _ -> {
            Object lock = new Object();
            boolean[] done = new boolean[1];
            Thread other = new Thread(() -> {
                synchronized (lock) {
                    done[0] = true;
                }
            });
            other.start();
            spinUntil(() -> {
                synchronized (lock) {
                    return done[0];
                }
            });
        }))).isEmpty();
    }

    /** Whatever access a kill strikes at, it is not made, and locks that the thread holds are given back. */
    @Tag("slow")
    @Test
    void aThreadKilledAtAnAccessMakesItNotAndGivesItsLocksBack() {
        for (long seed = 0; seed < 100; seed++) {
            Lock lock = new ReentrantLock();
            AtomicInteger number = new AtomicInteger();
            assertThat(fails(seed, sim -> {
                Node node = sim.node("n").main(() -> count(lock, number)).start();
                Thread.sleep(1);
                node.kill();
                int atDeath = number.get();
                Thread.sleep(1);
                lock.lock();
                assertThat(number).hasValue(atDeath);
            })).isFalse();
        }
    }

    private static void count(Lock lock, AtomicInteger number) throws InterruptedException {
        new Thread(() -> spinUntil(() -> number.get() < 0)).start();
        while (true) {
            lock.lock();
            try {
                number.incrementAndGet();
                Thread.yield();
            } finally {
                lock.unlock();
            }
        }
    }

    @Test
    void reflectionShowsMethodsAsTheyAreInTheSource() throws NoSuchMethodException {
        assertThat(Modifier.toString(Shown.class.getDeclaredMethod("locks").getModifiers()))
                .isEqualTo("protected synchronized");
        assertThat(Shown.class.getDeclaredMethod("locks").isBridge()).isFalse();
        assertThat(Modifier.toString(Shown.class.getDeclaredMethod("free").getModifiers())).isEqualTo("protected");
    }

    private static class Shown {
        protected synchronized void locks() {
        }

        protected void free() {
        }
    }

    /** The same seed, however often: what one world does for the first time moves no point of the next. */
    @Test
    void theNextWorldTakesTheSameCourse() {
        SimBody body = _ -> {
            Map<String, Integer> counts = new ConcurrentHashMap<>();
            together(() -> {
                for (int i = 0; i < 200; i++) {
                    counts.merge("n" + i % 7, 1, Integer::sum);
                }
            });
        };
        long hash = Simulator.seed(3).result(body).hash();
        assertThat(Simulator.seed(3).result(body).hash()).isEqualTo(hash);
        assertThat(Simulator.seed(4).result(body).hash()).isNotEqualTo(hash);
    }
}
