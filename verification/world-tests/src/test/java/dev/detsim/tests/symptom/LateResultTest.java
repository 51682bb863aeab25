package dev.detsim.tests.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.workload.SetWorkload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An operation that timed out can return at any time, including while the workload reads the history. */
class LateResultTest {
    /** Its first read ignores the interrupt, and returns when the final reads begin. */
    private record Store(Set<Long> elements, AtomicBoolean hasHung, CompletableFuture<Void> release,
            AtomicBoolean isOver) implements SetWorkload.Client {
        @Override
        public void add(long element) {
            elements.add(element);
        }

        @Override
        public List<Long> read() {
            if (isOver.get()) {
                release.complete(null);
            } else if (!hasHung.getAndSet(true)) {
                release.join();
            }
            return List.copyOf(elements);
        }
    }

    @Test
    void aLateResultDoesNotBlockTheSimulation() {
        assertThat(LongStream.range(0, 300).mapToObj(seed -> Simulator.seed(seed).result(sim -> {
            var store = new Store(new ConcurrentSkipListSet<>(), new AtomicBoolean(), new CompletableFuture<>(),
                    new AtomicBoolean());
            var timer = new Thread(() -> {
                LockSupport.parkNanos(Duration.ofMillis(999).toNanos());
                store.isOver.set(true);
            });
            timer.start();
            new SetWorkload(_ -> store).clients(1).operations(20).duration(Duration.ofSeconds(1))
                    .timeout(Duration.ofMillis(100)).run(sim);
        }).failure())).allMatch(Optional::isEmpty);
    }
}
