package dev.detsim.tests.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class SumPropertyTest {
    @Property(tries = 100)
    void concurrentAddsAreNotLost(@ForAll @Size(max = 5) List<Integer> amounts, Sim sim) throws InterruptedException {
        var total = new AtomicLong();
        List<Thread> threads = amounts.stream().map(amount -> new Thread(() -> total.addAndGet(amount))).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertEquals(amounts.stream().mapToLong(Integer::longValue).sum(), total.get());
    }
}
