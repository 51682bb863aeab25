package dev.detsim.tests.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.Simulator;
import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code Thread.sleep}. */
class ThreadSleepTwinsTest {
    @TwinTest
    @Covers({"sleep(long)", "sleep(long, int)", "sleep(Duration)"})
    void sleepTakesAtLeastItsTime() throws Exception {
        long start = System.nanoTime();
        Thread.sleep(4);
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(4_000_000);
        Thread.sleep(2, 500_000);
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(6_500_000);
        Thread.sleep(Duration.ofNanos(2_000_001));
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(8_500_001);
    }

    @TwinTest
    void sleepOfNothingReturns() throws Exception {
        Thread.sleep(0);
        Thread.sleep(0, 0);
        Thread.sleep(Duration.ZERO);
        Thread.sleep(Duration.ofSeconds(-5));
    }

    @TwinTest
    void sleepRefusesNegativeTimes() {
        assertThatThrownBy(() -> Thread.sleep(-1)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("timeout value is negative");
        assertThatThrownBy(() -> Thread.sleep(1, -1)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("nanosecond timeout value out of range");
        assertThatThrownBy(() -> Thread.sleep(null)).isInstanceOf(NullPointerException.class);
    }

    @TwinTest
    void sleepIsInterrupted(Seen seen) throws Exception {
        Thread t = Thread.ofPlatform().start(() -> {
            try {
                Thread.sleep(600_000);
            } catch (InterruptedException e) {
                seen.answer(e.getMessage() + " " + Thread.currentThread().isInterrupted());
            }
        });
        Until.state(t, Thread.State.TIMED_WAITING);
        t.interrupt();
        t.join();
    }

    @TwinTest
    void anInterruptBeforeSleepIsSeen(Seen seen) throws Exception {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Thread.sleep(60_000)).isInstanceOf(InterruptedException.class)
                .hasMessage("sleep interrupted");
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Thread.sleep(0)).isInstanceOf(InterruptedException.class);
        Thread.currentThread().interrupt();
        Thread.sleep(Duration.ofSeconds(-1));
        seen.answer(Thread.interrupted());
    }

    /** Any thread can be delayed, so the JDK promises no order of wakeups. It promises that each sleep is independent and never too short. */
    @TwinTest
    void shortSleepsEndWhileAnEarlierLongOneContinues(Seen seen) throws Exception {
        Thread longSleeper = Thread.ofPlatform().start(
                () -> assertThatThrownBy(() -> Thread.sleep(Duration.ofHours(1)))
                        .isInstanceOf(InterruptedException.class));
        Until.state(longSleeper, Thread.State.TIMED_WAITING);
        seen.answer(wakeupOrder(15, 10, 5).stream().sorted().toList());
        seen.answer(longSleeper.getState());
        longSleeper.interrupt();
        longSleeper.join();
    }

    @Test
    void withoutDelaysSleepersWakeInTheOrderOfTheirTimes() {
        for (int seed = 0; seed < 50; seed++) {
            Simulator.seed(seed).delays(Delays.NONE)
                    .run(_ -> assertThat(wakeupOrder(150, 100, 50)).containsExactly(50, 100, 150));
        }
    }

    /** Sleeps for each time in a thread of its own, and returns the times in the order in which they ended. */
    private static List<Integer> wakeupOrder(int... millis) throws InterruptedException {
        List<Integer> order = Collections.synchronizedList(new ArrayList<>());
        Crew.run(IntStream.of(millis).<Program>mapToObj(time -> () -> {
            long start = System.nanoTime();
            Thread.sleep(time);
            assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(time * 1_000_000L);
            order.add(time);
        }).toArray(Program[]::new));
        assertThat(order).hasSize(millis.length);
        return order;
    }

    @TwinTest
    void aVeryLongSleepIsAccepted() throws Exception {
        Thread t = Thread.ofPlatform().start(() -> {
            assertThatThrownBy(() -> Thread.sleep(Long.MAX_VALUE)).isInstanceOf(InterruptedException.class);
            assertThatThrownBy(() -> Thread.sleep(Duration.ofSeconds(Long.MAX_VALUE)))
                    .isInstanceOf(InterruptedException.class);
        });
        Until.state(t, Thread.State.TIMED_WAITING);
        t.interrupt();
        Until.state(t, Thread.State.TIMED_WAITING);
        while (t.isAlive()) {
            t.interrupt();
            t.join(1);
        }
    }
}
