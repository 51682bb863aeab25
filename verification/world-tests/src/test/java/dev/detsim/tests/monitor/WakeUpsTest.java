package dev.detsim.tests.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.run.Worlds;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Waits may end for no reason: a loop around them is what their documentation asks for. */
@Tag("slow")
class WakeUpsTest {
    private static final int SEEDS = 1_000;
    private static final int FEWER = 200;

    private static final class Gate {
        private volatile boolean open;

        void open(Thread waiter) {
            open = true;
            synchronized (this) {
                notifyAll();
            }
            LockSupport.unpark(waiter);
        }
    }

    /** A way to wait until a gate is open. */
    private interface Wait {
        void until(Gate gate) throws InterruptedException;
    }

    private static SimBody program(Wait wait) {
        return sim -> {
            Gate gate = new Gate();
            Thread waiter = Thread.currentThread();
            Thread.ofPlatform().start(() -> gate.open(waiter));
            wait.until(gate);
            assertThat(gate.open).isTrue();
        };
    }

    private static long failures(int seeds, Delays holdUps, Wait wait) {
        SimBody program = program(wait);
        return LongStream.range(0, seeds).mapToObj(
                seed -> RunOptions.of(RunPlan.of(seed).scheduled(ThreadPlan.DRAWN.heldUp(holdUps))))
                .filter(options -> Worlds.run(options, program).failure().isPresent()).count();
    }

    private static void waitOnce(Gate gate) throws InterruptedException {
        synchronized (gate) {
            if (!gate.open) {
                gate.wait();
            }
        }
    }

    private static void parkOnce(Gate gate) {
        if (!gate.open) {
            LockSupport.park();
        }
    }

    @Test
    void aWaitWithoutALoopIsFound() {
        assertThat(failures(SEEDS, Delays.RANDOM, WakeUpsTest::waitOnce)).isBetween(1L, 20L);
        assertThat(failures(SEEDS, Delays.RANDOM, WakeUpsTest::parkOnce)).isBetween(1L, 20L);
    }

    @Test
    void noneEndsEarlyWhereNoThreadIsHeldUp() {
        assertThat(failures(SEEDS, Delays.NONE, WakeUpsTest::waitOnce)).isZero();
    }

    @Test
    void loopsAreRight() {
        assertThat(failures(FEWER, Delays.ALWAYS, gate -> {
            synchronized (gate) {
                while (!gate.open) {
                    gate.wait();
                }
            }
        })).isZero();
        assertThat(failures(FEWER, Delays.ALWAYS, gate -> {
            while (!gate.open) {
                LockSupport.park();
            }
        })).isZero();
    }
}
