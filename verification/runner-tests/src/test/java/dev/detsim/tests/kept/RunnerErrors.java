package dev.detsim.tests.kept;

import dev.detsim.junit.Simulation;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Programs that fail with an error class of the runner. A saved baseline has the names of those classes; see {@link Workers}. */
final class RunnerErrors {
    private RunnerErrors() {
    }

    /** Has a data race that fails no assertion. */
    static final class DataRace {
        private int visits;

        @Simulation(seeds = 2)
        void countsVisits() throws InterruptedException {
            Workers.run(() -> visits++, () -> visits++);
        }
    }

    /** A plain JUnit test that leaves a thread running. */
    static final class LeakedThread {
        @Test
        void startsAPoller() {
            Thread.ofPlatform().name("poller").start(() -> {
                while (true) {
                    LockSupport.park();
                }
            });
        }
    }
}
