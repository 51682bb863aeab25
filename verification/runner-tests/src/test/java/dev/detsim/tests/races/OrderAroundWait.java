package dev.detsim.tests.races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** However a wait ends, the thread sees what others did under the monitor, and nothing that they did after leaving it. */
class OrderAroundWait {
    enum Ending {
        NOTIFY, INTERRUPT, TIMEOUT
    }

    private static final class Exchange {
        private boolean isDone;
        private int unguarded;

        synchronized int await(Ending ending) {
            while (!isDone) {
                try {
                    wait(ending == Ending.TIMEOUT ? 100 : 0);
                } catch (InterruptedException e) {
                    assertThat(isDone).isTrue();
                }
            }
            return unguarded;
        }

        /** Returns whether the wait was allowed. */
        @SuppressWarnings("WaitNotInLoop")
        boolean writeAndWaitWithoutMonitor() throws InterruptedException {
            unguarded = 1;
            try {
                wait();
                return true;
            } catch (IllegalMonitorStateException e) {
                return false;
            }
        }

        /** Writes after the wakeup, so that only the monitor orders the write. */
        synchronized void finish(Ending ending, Thread waiter) {
            if (ending == Ending.NOTIFY) {
                notifyAll();
            } else if (ending == Ending.INTERRUPT) {
                waiter.interrupt();
            }
            isDone = true;
        }
    }

    private static void run(Thread.Builder threads, Ending ending, boolean writesUnguarded) throws Exception {
        var exchange = new Exchange();
        var result = new FutureTask<>(() -> exchange.await(ending));
        Thread waiter = threads.start(result);
        Thread.sleep(50);
        exchange.finish(ending, waiter);
        if (writesUnguarded) {
            exchange.unguarded++;
        }
        result.get();
    }

    @ParameterizedTest
    @EnumSource
    void aWriteUnderTheMonitorIsNoRace(Ending ending) {
        Runs.assertRight(_ -> run(Thread.ofPlatform(), ending, false));
        Runs.assertRight(_ -> run(Thread.ofVirtual(), ending, false));
    }

    @ParameterizedTest
    @EnumSource
    void aWriteAfterTheMonitorIsARace(Ending ending) {
        assertRace(_ -> run(Thread.ofPlatform(), ending, true));
        assertRace(_ -> run(Thread.ofVirtual(), ending, true));
    }

    @Test
    void aWaitWithoutTheMonitorOrdersNothing() {
        assertRace(_ -> {
            var exchange = new Exchange();
            var writer = new FutureTask<>(exchange::writeAndWaitWithoutMonitor);
            Thread.ofPlatform().start(writer);
            Thread.sleep(50);
            synchronized (exchange) {
                exchange.unguarded = 2;
            }
            assertThat(writer.get()).isFalse();
        });
    }

    private static void assertRace(SimBody body) {
        for (int seed = 0; seed < Runs.SEEDS; seed++) {
            assertThat(Runs.run(seed, body).races()).singleElement().asString().contains("unguarded");
        }
    }
}
