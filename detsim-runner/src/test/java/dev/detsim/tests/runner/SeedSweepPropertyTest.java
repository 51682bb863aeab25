package dev.detsim.tests.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.SeedSweep;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** A sweep for each sample of a jqwik property. */
class SeedSweepPropertyTest {
    @Property(tries = 5, seed = "42")
    void aBoundedQueueKeepsTheOrder(@ForAll @Size(min = 1, max = 8) List<Integer> sent,
            @ForAll @IntRange(min = 1, max = 3) int capacity) {
        var finished = new AtomicInteger();
        SeedSweep.seeds(4).races("off").run(_ -> {
            var queue = new ArrayBlockingQueue<Integer>(capacity);
            var received = new ArrayList<Integer>();
            var consumer = new FutureTask<>(() -> {
                while (received.size() < sent.size()) {
                    received.add(queue.take());
                }
                return received;
            });
            Thread.ofPlatform().start(consumer);
            for (var item : sent) {
                queue.put(item);
            }
            assertThat(consumer.get()).isEqualTo(sent);
            finished.incrementAndGet();
        });
        assertThat(finished).hasValue(4);
    }
}
