package dev.detsim.tests.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.workload.CounterWorkload;
import dev.detsim.workload.ObjectWorkload;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workloads shrink to the operations that race, and their checkers take no part in the run. */
@Tag("slow")
@SharesJvms
class ShrinkingTest {
    /** An add that arrives during another's commit briefly exposes an old value. Seeing it takes two stops. */
    private static final class Ledger implements CounterWorkload.Client {
        private final AtomicLong total = new AtomicLong();
        private final AtomicLong unrelated = new AtomicLong();
        private volatile boolean isCommitting;
        private volatile boolean isOldValueVisible;

        @Override
        public void add(long delta) {
            work();
            if (isCommitting) {
                isOldValueVisible = true;
                isOldValueVisible = false;
            }
            isCommitting = true;
            total.addAndGet(delta);
            isCommitting = false;
            work();
            if (isOldValueVisible) {
                throw new AssertionError("an old value is visible");
            }
        }

        private void work() {
            for (int i = 0; i < 20; i++) {
                unrelated.incrementAndGet();
            }
        }

        @Override
        public long read() {
            return total.get();
        }
    }

    /** A counter whose increment is not atomic, and makes so many other accesses. */
    private record Counter(AtomicLong value, int accesses) {
        long next() {
            long old = value.get();
            for (int i = 0; i < accesses; i++) {
                value.addAndGet(0);
            }
            value.set(old + 1);
            return old;
        }
    }

    /** A lock that its owner fails to release if another thread has overtaken it. */
    private record LeakyLock(AtomicBoolean isHeld, AtomicLong uses) {
        LeakyLock() {
            this(new AtomicBoolean(), new AtomicLong());
        }

        void use() throws InterruptedException {
            long seen = uses.get();
            while (!isHeld.compareAndSet(false, true)) {
                Thread.sleep(1_000);
            }
            isHeld.set(uses.getAndIncrement() != seen);
        }
    }

    /** The bug needs two calls that race, and a third that hangs. A very long delay would exceed the time limit without the bug. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1_600})
    void aHangIsNotReplacedByADelayUntilTheTimeLimit(int firstSeed) {
        assertThatThrownBy(() -> SeedSweep.seeds(firstSeed, 100).run(
                sim -> new ObjectWorkload<>(new LeakyLock(), LeakyLock::new).action("use", LeakyLock::use).run(sim)))
                .asString().containsPattern("Minimal trigger: .*, [3-9] operations")
                .doesNotContainPattern("delayed for [\\d.]+ s");
    }

    private static void count(Sim sim, int accessesOfModel) throws Exception {
        new ObjectWorkload<>(new Counter(new AtomicLong(), 0), () -> new Counter(new AtomicLong(), accessesOfModel))
                .operation("next", counter -> counter.next()).run(sim);
    }

    @Test
    void aRaceWithTwoStopsKeepsAFewOperations() {
        assertThatThrownBy(() -> SeedSweep.seeds(2_000).run(sim -> {
            var ledger = new Ledger();
            new CounterWorkload(_ -> ledger).run(sim);
        })).asString().containsPattern("Minimal trigger: [1-3] .*, [2-4] operations")
                .containsPattern("a race on .*isOldValueVisible");
    }

    @Test
    void theHeadlineHasTheHistoryOfTheMinimalRun() {
        assertThatThrownBy(() -> SeedSweep.seeds(200).run(sim -> count(sim, 0))).asString()
                .containsPattern("returned 0, but the model allows only 1\n( +client\\d: next\\(\\) -> 0 .*\n){2}  at ")
                .contains(", 2 operations (shrunk from ");
    }

    @Test
    void theWorkOfAModelChangesNeitherTheRunNorItsVerdict() {
        var verdicts = new HashSet<Boolean>();
        for (int seed = 0; seed < 40; seed++) {
            var light = Worlds.run(RunOptions.of(seed), sim -> count(sim, 0));
            var heavy = Worlds.run(RunOptions.of(seed), sim -> count(sim, 500));

            assertThat(List.of(heavy.hash(), heavy.steps(), heavy.nanos(), heavy.passed()))
                    .isEqualTo(List.of(light.hash(), light.steps(), light.nanos(), light.passed()));
            verdicts.add(light.passed());
        }
        assertThat(verdicts).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void aThreadIsPreemptedAgainAfterItsCheck() {
        assertThat(LongStream.range(0, 100).mapToObj(seed -> Worlds.run(RunOptions.of(seed), sim -> {
            new CounterWorkload(_ -> new Ledger()).clients(1).operations(1).run(sim);
            var isBusy = new AtomicBoolean();
            var observer = Thread.ofPlatform().start(() -> assertThat(isBusy.get()).as("seen busy").isFalse());
            isBusy.set(true);
            isBusy.set(false);
            observer.join();
        }).failure().toString())).anyMatch(failure -> failure.contains("seen busy"));
    }
}
