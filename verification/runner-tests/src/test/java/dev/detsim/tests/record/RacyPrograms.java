package dev.detsim.tests.record;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import java.lang.invoke.MethodHandles;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Race conditions on each kind of shared state. The name is not that of a test: {@link InterleavingTest} runs them. */
class RacyPrograms {
    private static volatile double total;
    private final Map<String, Integer> stock = new ConcurrentHashMap<>();
    private volatile int state;
    private volatile boolean isReady;
    private volatile long answer;

    /** Inherits the methods that race. */
    private static final class Counter extends AtomicLong {
        private static final long serialVersionUID = 1L;
    }

    private static void twice(Runnable work) throws InterruptedException {
        both(work, work);
    }

    private static void both(Runnable one, Runnable other) throws InterruptedException {
        var thread = new Thread(other, "other");
        thread.start();
        one.run();
        thread.join();
    }

    @Simulation(seeds = 300)
    void staticField() throws InterruptedException {
        twice(() -> {
            double before = total;
            total = before + 1.5;
        });
        assertEquals(3.0, total);
    }

    @Simulation(seeds = 300)
    void arrayElement() throws InterruptedException {
        var counts = new long[2];
        twice(() -> counts[1]++);
        assertEquals(2, counts[1]);
    }

    @Simulation(seeds = 300)
    void map() throws InterruptedException {
        twice(() -> stock.put("pen", stock.getOrDefault("pen", 0) + 1));
        assertEquals(2, stock.get("pen"));
    }

    @Simulation(seeds = 300)
    void subclass() throws InterruptedException {
        var counter = new Counter();
        twice(() -> counter.set(counter.get() + 1));
        assertEquals(2, counter.get());
    }

    @Simulation(seeds = 300)
    void varHandle() throws ReflectiveOperationException, InterruptedException {
        var handle = MethodHandles.lookup().findVarHandle(RacyPrograms.class, "state", int.class);
        twice(() -> handle.setVolatile(this, (int) handle.getVolatile(this) + 1));
        assertEquals(2, state);
    }

    @Simulation(seeds = 300)
    void publishesTooEarly() throws InterruptedException {
        both(() -> {
            isReady = true;
            answer = 42;
        }, () -> assertEquals(42, isReady ? answer : 42));
    }

    /** Thousands of unrelated accesses follow the race. */
    @Simulation(seeds = 300)
    void longBeforeTheFailure() throws InterruptedException {
        var seats = new AtomicInteger(1);
        twice(() -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        });
        for (int i = 0; i < 3_000; i++) {
            answer = i;
        }
        assertEquals(0, seats.get());
    }
}
