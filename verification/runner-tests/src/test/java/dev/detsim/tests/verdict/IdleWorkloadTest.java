package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.ObjectWorkload;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operation of an {@code ObjectWorkload} that only throws agrees with a model that does the same, and tests nothing. */
class IdleWorkloadTest {
    static class Sample {
        /** {@code pop} throws only while the deque is empty. */
        @Simulation(seeds = 4)
        @SuppressWarnings("NullAway") // The operation is meant to throw.
        void addsNull(Sim sim) throws Exception {
            new ObjectWorkload<Deque<Integer>>(new LinkedBlockingDeque<>(), ArrayDeque::new)
                    .action("add", (deque, element) -> deque.add(element)).operation("pop", deque -> deque.pop())
                    .action("add nothing", deque -> deque.add(null)).run(sim);
        }
    }

    @Test
    void anOperationThatAlwaysThrowsGetsAWarning(@TempDir Path home) throws Exception {
        assertThat(Build.of(home, Sample.class).run().expectStatus(0).console())
                .contains(
                        "every call of these operations threw an exception: add nothing (java.lang.NullPointerException)\n");
    }
}
