package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.TimeLimitError;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Stuck threads reach the time limit in a bounded number of steps, and correct programs that resemble them keep their timeouts. */
@SuppressWarnings({"UnnecessaryAsync", "ThreadPriorityCheck"}) // these calls are the work
class LivelockTest {
    private static final String PLAN = "format 5\nseed 1\nswitches accesses 64 starts 0 others 1\ndelays none";
    /** More iterations than make a thread stuck. */
    private static final int MANY = 1_200_000;

    /** Things to wait for, which no thread releases unless a test does. */
    static final class Shared {
        static volatile boolean isOpen;

        final AtomicReferenceArray<Boolean> cells = new AtomicReferenceArray<>(new Boolean[] {true});
        final AtomicBoolean isHeld = new AtomicBoolean(true);
        final AtomicLong attempts = new AtomicLong();
        final ReentrantLock first = new ReentrantLock();
        final ReentrantLock second = new ReentrantLock();
        boolean isReady;

        Shared() {
            second.lock();
        }
    }

    /** The forms of a spin loop, each with a number of threads and a bound for its steps. */
    enum Spin {
        VOLATILE_FLAG(3, 400_000) {
            @Override
            void await(Shared shared) {
                while (!Shared.isOpen) {
                    // Only the flag is read.
                }
            }
        },
        TEST_AND_SET(1, 100_000) {
            @Override
            void await(Shared shared) {
                while (shared.isHeld.getAndSet(true)) {
                    // The lock is still held.
                }
            }
        },
        EXCHANGE(2, 200_000) {
            @Override
            void await(Shared shared) {
                while (shared.cells.compareAndExchange(0, Boolean.FALSE, Boolean.TRUE) != null) {
                    Thread.onSpinWait();
                }
            }
        },
        COUNTED_YIELDS(2, 2_500_000) {
            @Override
            void await(Shared shared) {
                while (shared.isHeld.getAndSet(true)) {
                    shared.attempts.incrementAndGet();
                    Thread.yield();
                }
            }
        },
        MONITOR(1, 100_000) {
            @Override
            void await(Shared shared) {
                while (true) {
                    synchronized (shared) {
                        if (shared.isReady) {
                            return;
                        }
                    }
                }
            }
        },
        POLITE_LOCKS(2, 1_000_000) {
            @Override
            void await(Shared shared) {
                while (true) {
                    if (shared.first.tryLock()) {
                        if (shared.second.tryLock()) {
                            return;
                        }
                        shared.first.unlock();
                    }
                }
            }
        };

        private final int threads;
        private final long mostSteps;

        Spin(int threads, long mostSteps) {
            this.threads = threads;
            this.mostSteps = mostSteps;
        }

        abstract void await(Shared shared);

        /** Starts the threads, and returns the last one. */
        Thread start(Shared shared) {
            var builder = Thread.ofPlatform().name("spinner", 1);
            for (int i = 1; i < threads; i++) {
                builder.start(() -> await(shared));
            }
            return builder.start(() -> await(shared));
        }
    }

    private static RunResult run(SimBody body) {
        return Worlds.run(RunOptions.of(PlanText.parse(PLAN)), body);
    }

    private static void assertTimeLimit(RunResult run, long mostSteps) {
        assertThat(run.failure()).get().isInstanceOf(TimeLimitError.class);
        assertThat(Duration.ofNanos(run.nanos())).isLessThan(Duration.ofSeconds(602));
        assertThat(run.steps()).isLessThan(mostSteps);
    }

    private static void assertEndsWithin(long millis, Callable<Long> work) {
        assertThat(run(_ -> Computation.start(work).get(millis, TimeUnit.MILLISECONDS)).failure()).isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void eachSpinnerIsReportedWithItsLoop(Spin spin) {
        var run = run(_ -> spin.start(new Shared()).join());

        assertTimeLimit(run, spin.mostSteps);
        for (int i = 1; i <= spin.threads; i++) {
            assertThat(run.failure().orElseThrow().getMessage())
                    .containsPattern("test/spinner" + i + " loops through \\S+\\.await\\(");
        }
    }

    @Tag("slow")
    @Test
    void aPeriodicTaskDoesNotHideALivelock() {
        assertTimeLimit(run(_ -> {
            for (var spinner = Spin.EXCHANGE.start(new Shared()); spinner.isAlive();) {
                Thread.sleep(100);
            }
        }), 300_000);
    }

    @Tag("slow")
    @Test
    void retriesThroughQueuesEndSoonAfterTwoMillionWakeups() {
        assertTimeLimit(run(_ -> {
            var requests = new LinkedBlockingQueue<String>();
            var replies = new LinkedBlockingQueue<String>();
            var _ = Computation.start(() -> {
                while (true) {
                    requests.take();
                    replies.put("retry");
                }
            });
            do {
                requests.put("request");
            } while (replies.take().equals("retry"));
        }), 3_000_000);
    }

    @Test
    void aShortSpinTakesNoExtraTime() {
        var run = run(_ -> {
            var shared = new Shared();
            var spinner = Spin.TEST_AND_SET.start(shared);
            TimeUnit.MICROSECONDS.sleep(100);
            shared.isHeld.set(false);
            spinner.join();
        });

        assertThat(run.failure()).isEmpty();
        assertThat(run.nanos()).isLessThan(1_000_000);
    }

    @Tag("slow")
    @Test
    void aStuckSpinnerReactsAtOnceToATimerOrASlowThread() {
        var run = run(sim -> {
            var shared = new Shared();
            var spinner = Spin.TEST_AND_SET.start(shared);
            TimeUnit.SECONDS.sleep(500);
            for (int i = 0; i < MANY; i++) {
                shared.attempts.incrementAndGet();
            }
            shared.isHeld.set(false);
            spinner.join();

            assertThat(sim.now()).as("the end, which one more skip would delay by 488 ms")
                    .isBetween(Duration.ofSeconds(500), Duration.ofMillis(500_200));
        });

        assertThat(run.failure()).isEmpty();
    }

    @Tag("slow")
    @Test
    void aCountedSpinIsNotStuck() {
        assertEndsWithin(100, () -> {
            var isHeld = new AtomicBoolean(true);
            long attempts = 0;
            while (isHeld.getAndSet(true) && ++attempts < MANY) {
                Thread.onSpinWait();
            }
            return attempts;
        });
    }

    /** Each thread spins more than a million times in all. */
    @Tag("slow")
    @Test
    void spinnersThatTakeTurnsAreNotStuck() {
        assertEndsWithin(500, () -> {
            var turn = new AtomicInteger();
            var ids = new AtomicInteger();
            return Computation.inParallel(2, () -> {
                int own = ids.getAndIncrement();
                for (int i = 0; i < 40_000; i++) {
                    while (turn.compareAndExchange(own, -1) != own) {
                        Thread.onSpinWait();
                    }
                    turn.set(1 - own);
                }
                return 0L;
            });
        });
    }

    /** The consumer's iterations look the same with and without an item. */
    @Tag("slow")
    @Test
    void aConsumerThatHasSpunForLongWorksOffABurstInTime() {
        var run = run(_ -> {
            var items = new ConcurrentLinkedQueue<Runnable>();
            var isDone = new AtomicBoolean();
            var consumer = Thread.ofPlatform().start(() -> {
                while (!isDone.get()) {
                    Objects.requireNonNullElse(items.poll(), () -> {}).run();
                    Thread.onSpinWait();
                }
            });
            TimeUnit.SECONDS.sleep(10);
            var burst = new ArrayList<Runnable>(Collections.nCopies(50_000, () -> {}));
            burst.add(() -> isDone.set(true));
            items.addAll(burst);

            assertThat(consumer.join(Duration.ofMillis(500))).isTrue();
        });

        assertThat(run.failure()).isEmpty();
    }
}
