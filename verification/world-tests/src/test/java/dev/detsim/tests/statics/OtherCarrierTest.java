package dev.detsim.tests.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.kernel.Anew;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/**
 * A thread that keeps its carrier has the others go on elsewhere, in the middle of code that was compiled on the first one:
 * they are still themselves, in their process.
 */
class OtherCarrierTest {
    @Test
    void threadsStayInTheirProcess() {
        RunResult result = Worlds.run(RunOptions.of(1), sim -> {
            Node node = sim.node("n").main(() -> assertThat(Turn.strangersMet()).isZero()).start();
            while (node.isRunning()) {
                Turn.last = -1;
                Anew.sleepInInitialiser();
                assertThat(Turn.last).isEqualTo(-1);
            }
        });
        assertThat(result.failure()).isEmpty();
        assertThat(result.tainted()).isFalse();
    }
}

/** Has a value in each process. */
final class Turn {
    /** Enough for the loop to be compiled while it runs. */
    private static final int TURNS = 100_000;
    private static final int NANOS = 100_000;
    static int last;

    private Turn() {
    }

    /** How often the thread was another one, or in another process, after a pause. */
    static int strangersMet() {
        Thread me = Thread.currentThread();
        int strangers = 0;
        for (int i = 0; i < TURNS; i++) {
            last = i;
            LockSupport.parkNanos(NANOS);
            strangers += last == i && Thread.currentThread() == me ? 0 : 1;
        }
        return strangers;
    }
}
