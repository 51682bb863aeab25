package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.ObjectWorkload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operation that only throws tests nothing, even if the model of an {@code ObjectWorkload} does the same. */
@SharesJvms
class IdleWorkloadTest {
    static class Sample {
        /** {@code pop} throws only while the deque is empty. */
        private static ObjectWorkload<Deque<Integer>> deque() {
            return new ObjectWorkload<Deque<Integer>>(new LinkedBlockingDeque<>(), ArrayDeque::new)
                    .action("add", (deque, element) -> deque.add(element)).operation("pop", deque -> deque.pop());
        }

        @Simulation(seeds = 4)
        @SuppressWarnings("NullAway") // The operation is meant to throw.
        void addsNull(Sim sim) throws Exception {
            deque().action("add nothing", deque -> deque.add(null)).run(sim);
        }

        @Simulation(seeds = 2)
        void oneClientCannotWrite(Sim sim) throws Exception {
            var sum = new AtomicLong();
            new CounterWorkload(client -> new CounterWorkload.Client() {
                @Override
                public void add(long delta) throws IOException {
                    if (client == 1) {
                        throw new IOException("read-only");
                    }
                    sum.addAndGet(delta);
                }

                @Override
                public long read() {
                    return sum.get();
                }
            }).operations(10).run(sim);
        }

        @Simulation(seeds = 150)
        void makesOneCall(Sim sim) throws Exception {
            deque().clients(1).operations(1).run(sim);
        }

        @Simulation(seeds = 150)
        void makesTwoCalls(Sim sim) throws Exception {
            deque().clients(1).operations(2).run(sim);
        }
    }

    @Test
    @Tag("slow")
    void anOperationThatCanNeverReturnFailsItsSeed(@TempDir Path home) throws Exception {
        assertThat(Build.of(home, Sample.class, "addsNull").run().expectStatus(1).console())
                .contains("nothing checked: every call of the operation [add nothing] throws", "NullPointerException");
    }

    @Test
    @Tag("slow")
    void anOperationThatReturnsInNoSeedFailsTheSweep(@TempDir Path home) throws Exception {
        assertThat(Build.of(home, Sample.class, "makesOneCall").run().expectStatus(1).console()).contains(
                "FAILED: never true: pop returns",
                "every call of the operations [pop] threw an exception in 150 seeds");
        assertThat(Build.of(home, Sample.class, "makesTwoCalls").run().expectStatus(0).console())
                .doesNotContain("every call");
    }

    @Test
    void aShortSweepMayMissTheStateInWhichAnOperationReturns(@TempDir Path home) throws Exception {
        assertThat(Build.of(home, Sample.class, "makesOneCall").with("seeds=10").run().expectStatus(0).console())
                .contains("every call of these operations threw an exception, so run more seeds to test them: [pop]\n");
    }

    @Test
    @Tag("slow")
    void aClientWhoseWritesKeepFailingShrinksToAFewOperations(@TempDir Path home) throws Exception {
        assertThat(
                Build.of(home, Sample.class, "oneClientCannotWrite").with("explain=5m").run().expectStatus(1).output())
                .contains("some kept failing after the faults", "[client2: add ", "Replay: verified")
                .containsPattern("Minimal trigger: [1-4] operations? ");
    }
}
