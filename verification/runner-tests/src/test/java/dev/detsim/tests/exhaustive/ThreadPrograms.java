package dev.detsim.tests.exhaustive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.Delays;
import dev.detsim.junit.Simulation;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Small programs with threads. They run one seed without delays, which leaves their bugs to the search of schedules. */
@Simulation(seeds = 1, delays = Delays.NONE, enumerate = "schedules:10m")
class ThreadPrograms {
    private volatile boolean isReady;

    static void together(Runnable... tasks) throws InterruptedException {
        var threads = Stream.of(tasks).map(Thread::new).toList();
        threads.forEach(Thread::start);
        for (var thread : threads) {
            thread.join();
        }
    }

    /** Drops an update whose compare-and-set fails twice, which takes three preemptions. */
    @Test
    void givesUp() throws InterruptedException {
        var counter = new AtomicInteger();
        together(() -> {
            for (int i = 0; i < 2; i++) {
                int seen = counter.get();
                if (counter.compareAndSet(seen, seen + 1)) {
                    return;
                }
            }
        }, () -> {
            counter.incrementAndGet();
            counter.incrementAndGet();
        });
        assertEquals(3, counter.get());
    }

    void spins() throws InterruptedException {
        together(() -> {
            while (!isReady) {
                // The loop does not yield.
            }
        }, () -> isReady = true);
        assertTrue(isReady);
    }

    @Test
    void sleepsInsteadOfJoining() throws InterruptedException {
        new Thread(() -> isReady = true).start();
        Thread.sleep(10);
        assertTrue(isReady);
    }

    @Test
    void hasTooManySchedules() throws InterruptedException {
        var counter = new AtomicInteger();
        Runnable work = () -> IntStream.range(0, 1000).forEach(_ -> counter.incrementAndGet());
        together(work, work, work);
        assertEquals(3000, counter.get());
    }
}
