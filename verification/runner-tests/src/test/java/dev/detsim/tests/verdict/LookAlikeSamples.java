package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Plain tests whose first seeds pass, and have one thread. */
class LookAlikeSamples {
    private final AtomicInteger counter = new AtomicInteger();
    private int unguarded;

    @Test
    void randomValue() {
        assertNotEquals(0, new Random().nextInt(16));
    }

    @Test
    void date() {
        assertTrue(Instant.now().toEpochMilli() < Long.getLong("verdict.latest"));
    }

    @Test
    void hashOrder() {
        var inserted = List.of(new Object(), new Object(), new Object(), new Object());
        assertNotEquals(inserted.reversed(), List.copyOf(new HashSet<>(inserted)));
    }

    @Test
    void delay() {
        long start = System.nanoTime();
        for (int i = 0; i < 20; i++) {
            counter.incrementAndGet();
        }
        assertTrue(System.nanoTime() - start < 500_000);
    }

    @Test
    void rareRace() throws InterruptedException {
        if (Triggers.seed() >= 20) {
            Triggers.inTwoThreads(() -> counter.set(counter.get() + 1));
            assertEquals(2, counter.get());
        }
    }

    @Test
    void dataRaceInTheSecondSeed() throws InterruptedException {
        if (Triggers.seed() == 1) {
            Triggers.inTwoThreads(() -> unguarded++);
            assertTrue(unguarded > 0);
        }
    }

    @Test
    void usesARealServer() {
        Worlds.count(CounterNames.CONTAINER_NOTICE + "its files are real");
    }
}
