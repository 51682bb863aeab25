package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.detsim.Delays;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Programs whose servers show trouble, for {@link SymptomReportsTest}. */
@SuppressWarnings("CatchAndPrintStackTrace")
class SymptomSamples {
    private static final String LONG = "the index " + "is very, ".repeat(40) + "very stale";

    /** Every seed has more routine warnings than a report shows. Seed 1 also has an early error, and fails a minute later. */
    @Simulation(seeds = 2, delays = Delays.NONE)
    void failsLongAfterARareError(Sim sim) throws InterruptedException {
        sim.node("server").main(() -> {
            for (int second = 0; second < 60; second++) {
                System.out.println("ERROR routine problem " + (char) ('a' + second % 8));
                if (second == 5 && sim.seed() == 1) {
                    System.out.println("WARN " + LONG);
                }
                Thread.sleep(1000);
            }
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        Thread.sleep(65_000);
        assertNotEquals(1, sim.seed());
    }

    /** The server cannot start for one of two reasons. The first needs two operations, and the second needs only one of them. */
    @Simulation(seeds = 4, delays = Delays.NONE)
    void crashLoops(Sim sim) throws Exception {
        boolean isDamaged = sim.operation("damage", () -> {}) && sim.seed() < 3;
        boolean isStale = sim.operation("restore", () -> {}) && sim.seed() % 2 == 0;
        sim.operation("idle", () -> {});
        sim.node("server").restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> {
            Thread.sleep(isDamaged ? 0 : Long.MAX_VALUE);
            new IOException(isStale ? "epoch " + sim.seed() + " is too old" : "invalid magic number").printStackTrace();
            System.exit(1);
        }).start();
        Thread.sleep(5500);
        assertFalse(isDamaged || Triggers.isEdited(), "no answer");
    }

    /** The server survives an exception once. After another error, the same exception keeps it from starting. */
    @Simulation(seeds = 2, delays = Delays.NONE)
    void exitsWithAnEarlierException(Sim sim) throws Exception {
        var starts = new AtomicInteger();
        sim.node("server").restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> {
            var empty = new IOException("the log is empty");
            if (starts.incrementAndGet() == 1) {
                Logger.getLogger("server").log(Level.SEVERE, "cannot reload", empty);
                Thread.sleep(1000);
                System.out.println("ERROR the disk is full");
                Thread.sleep(2000);
            }
            empty.printStackTrace();
            System.exit(1);
        }).start();
        Thread.sleep(10_000);
        assertFalse(starts.get() > 1, "no answer");
    }

    /** A node logs a programming error in two seeds, but only after the second operation. */
    @Simulation(seeds = 4, delays = Delays.NONE)
    void survivesAProgrammingError(Sim sim) throws Exception {
        var server = sim.node("server").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        sim.operation("first", () -> {});
        sim.operation("second", () -> server.call(() -> handle(sim.seed() >= 2 ? 1 : 0)));
        sim.operation("third", () -> {});
    }

    private static int handle(int index) {
        try {
            return new ArrayList<>(List.of(7)).get(index);
        } catch (IndexOutOfBoundsException e) {
            e.printStackTrace();
            return 0;
        }
    }

    /** Each seed fails for a known reason. After an edit, a node also exits once. */
    @Simulation(seeds = 2, delays = Delays.NONE)
    void failsAndLaterExits(Sim sim) throws Exception {
        var exits = new AtomicBoolean(Triggers.isEdited());
        sim.node("server").restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> {
            Thread.sleep(exits.getAndSet(false) ? 0 : Long.MAX_VALUE);
            System.exit(3);
        }).start();
        Thread.sleep(8_000);
        assertEquals("known", "bug");
    }

    private static final class Service {
        final AtomicInteger starts = new AtomicInteger();
        @Nullable
        String state;

        void startOnce() {
            if (state == null) {
                starts.incrementAndGet();
                state = "started";
            }
        }
    }

    /** Both threads would write an equal value, but the second must not run that code. Only time orders them. */
    @Simulation(seeds = 2, delays = Delays.NONE)
    void startsAServiceOnce() throws Exception {
        var service = new Service();
        var first = Thread.ofPlatform().start(service::startOnce);
        Thread.sleep(60_000);
        service.startOnce();
        first.join();
        assertEquals(1, service.starts.get());
    }

    /** Its only likely bug is the failure itself. */
    @Simulation(seeds = 2, delays = Delays.NONE)
    void losesAThread(Sim sim) throws Exception {
        sim.node("server").main(() -> new ArrayList<>(List.of("a")).remove(1)).start();
        Thread.sleep(1_000);
    }

    /** A late write overwrites an invalidation, and much other traffic follows. The events imitate those of a native server. */
    @Simulation(seeds = 2, delays = Delays.NONE)
    void readsAStaleKey(Sim sim) {
        List.of("GET stock -> nil", "DEL stock -> 0", "SET stock 5 -> OK")
                .forEach(command -> WorldAccess.of(sim).emit("command", "test#1: " + command));
        IntStream.range(0, 40)
                .forEach(count -> WorldAccess.of(sim).emit("command", "test#1: INCR requests -> " + (100 + count)));
        WorldAccess.of(sim).emit("command", "test#1: GET stock -> 5");
        WorldAccess.of(sim).emit("command", "test#1: DEL session -> 1");
        assertEquals(4, 5);
    }

    /** The first test logs a warning, which has nothing to do with the failure of the second. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class TwoTests {
        @Test
        void first() {
            Logger.getLogger("app").warning("from the earlier test");
        }

        @Test
        void second() {
            Logger.getLogger("app").warning("from the failing test");
            assertNotEquals(1, Triggers.seed());
        }
    }
}
