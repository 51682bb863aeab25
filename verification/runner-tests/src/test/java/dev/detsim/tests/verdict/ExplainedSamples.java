package dev.detsim.tests.verdict;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests that fail on purpose, to show how failures are told apart and explained. */
final class ExplainedSamples {
    private ExplainedSamples() {
    }

    static class Simulations {
        @Simulation(seeds = 6)
        void twoCallers(Sim sim) {
            check(sim.seed() % 3 != 1, "the stock is wrong");
            check(sim.seed() % 3 != 2, "the stock is wrong");
        }

        @Simulation(seeds = 6)
        void twoComparisons(Sim sim) {
            check(sim.seed() % 3 == 0, sim.seed() % 3 == 1 ? "stock < 0" : "stock < reserved items");
        }

        /** Without its operation, the test fails at another call of the same method. */
        @Simulation(seeds = 2)
        void anotherBugWhenShrunk(Sim sim) throws Exception {
            check(sim.operation("restock", () -> {}), "the stock is wrong");
            check(false, "the stock is wrong");
        }

        /** Without its operation, the test computes until the watchdog ends it. */
        @Simulation(seeds = 2)
        void endlessWhenShrunk(Sim sim) throws Exception {
            boolean isDone = sim.operation("restock", () -> {});
            for (long value = 1; !isDone; value += 2) {
                isDone = value == 0;
            }
            check(false, "the stock is wrong");
        }

        @Simulation(seeds = 2)
        void ownKill(Sim sim) throws Exception {
            var server = sim.node("server").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            server.kill();
            check(server.isRunning(), "the server runs");
        }

        @Simulation(seeds = 100)
        void race() throws InterruptedException {
            sellLastSeatTwice();
        }

        @Simulation(seeds = 2)
        void passes() throws InterruptedException {
            Triggers.inTwoThreads(Thread::yield);
        }
    }

    static class Properties {
        @Property(tries = 20)
        void isSmall(@ForAll @IntRange(max = 1000) int number, Sim sim) {
            check(number < 10, "the number is too large");
        }
    }

    static class PlainRace {
        @Test
        void race() throws InterruptedException {
            sellLastSeatTwice();
        }
    }

    /** Two tests in one world, of which only the first needs a race. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class TwoTriggers {
        @Test
        void first() throws InterruptedException {
            sellLastSeatTwice();
        }

        @Test
        void second() {
            check(Triggers.seed() % 2 == 0, "the seed is odd");
        }
    }

    /** One check fails in every run, but with another message after a race. */
    static class OneCheck {
        @Test
        void fails() throws InterruptedException {
            check(false, seatsLeft() < 0 ? "a seat was sold twice" : "the ledger is missing");
        }
    }

    static class HangsOnAPlainJvm {
        @Test
        void fails() throws InterruptedException {
            check(Triggers.seed() < 0, "it runs in a simulation");
            new CountDownLatch(1).await();
        }
    }

    static class PlainPass {
        @Test
        void passes() {
            check(Triggers.seed() >= 0, "it runs without simulation");
        }
    }

    private static void sellLastSeatTwice() throws InterruptedException {
        check(seatsLeft() == 0, "a seat was sold twice");
    }

    private static int seatsLeft() throws InterruptedException {
        var seats = new AtomicInteger(1);
        Triggers.inTwoThreads(() -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        });
        return seats.get();
    }

    private static void check(boolean holds, String message) {
        if (!holds) {
            throw new AssertionError(message);
        }
    }
}
