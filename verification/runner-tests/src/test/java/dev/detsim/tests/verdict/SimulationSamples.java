package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.common.exchange.SummaryRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.opentest4j.TestAbortedException;

/** Simulations with known results. {@link Triggers#isEdited} stands for a later commit. */
class SimulationSamples {
    /** The system property with the file to which {@link #logsItsJvm} appends. */
    static final String LOG = "verdict.log";

    private int unguarded;

    @Simulation(seeds = 3)
    void passes(Sim sim) {
        assertTrue(sim.seed() >= 0);
    }

    @Simulation(seeds = 3)
    void alwaysAborts() {
        assumeTrue(false);
    }

    @Simulation(seeds = 3)
    void abortsAsCanceled() {
        throw new TestAbortedException("canceled by the customer");
    }

    @Simulation(seeds = 3)
    void alwaysFails(Sim sim) {
        assertTrue(sim.seed() < 0);
    }

    @Simulation(seeds = 3)
    void failsInOneSeed() {
        failsUntilEdited(Triggers.earlySeeds());
    }

    @Simulation(seeds = 1)
    void staleLock(Sim sim) throws Exception {
        failsUntilEdited(Triggers.staleLock(sim));
    }

    @Simulation(seeds = 1)
    void lostPages(Sim sim) throws Exception {
        failsUntilEdited(Triggers.lostPages(sim));
    }

    @Simulation(seeds = 1)
    void preemptedWriter() throws Exception {
        failsUntilEdited(Triggers.preemptedWriter());
    }

    /** The edit moves the bug to another case of the search. */
    @Simulation(seeds = 1)
    void movedBug(Sim sim) throws Exception {
        assertNotEquals(Triggers.isEdited() ? 2 : 1, Triggers.staleLock(sim));
    }

    @Simulation(seeds = 3)
    void twoMessages() {
        checkBoth(Triggers.earlySeeds());
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void twoMessagesAfterFaults(Sim sim) throws Exception {
        checkBoth(Triggers.staleLock(sim));
    }

    @Simulation(seeds = 3)
    void twoCauses() throws Exception {
        var task = new FutureTask<>(() -> switch (Triggers.earlySeeds()) {
            case 1 -> throw new IllegalStateException("money was lost");
            case 2 -> throw new IllegalArgumentException("two leaders");
            default -> 0;
        });
        task.run();
        task.get();
    }

    @Simulation(seeds = 3)
    void twoWrappedCauses() {
        int state = Triggers.earlySeeds();
        if (state != 0) {
            throw new IllegalStateException("request failed",
                    state == 1 ? new IOException("money was lost") : new ArithmeticException("two leaders"));
        }
    }

    @Simulation(seeds = 3)
    void twoAssertions(Sim sim) {
        assertEquals(0, sim.seed() == 1 ? -1 : 0);
        assertEquals("paid", sim.seed() == 2 ? "refunded" : "paid");
    }

    @Simulation(seeds = 3)
    void twoIdenticalAssertions(Sim sim) {
        assertTrue(sim.seed() != 1);
        assertTrue(sim.seed() != 2);
    }

    @Simulation(seeds = 3)
    void twoCallsOfOneCheck(Sim sim) {
        check(sim.seed() != 1, "wrong");
        check(sim.seed() != 2, "wrong");
    }

    @Simulation(seeds = 3)
    void twoDeadlocks(Sim sim) throws InterruptedException {
        if (sim.seed() == 1) {
            new Semaphore(0).acquire();
        }
        if (sim.seed() == 2) {
            new CountDownLatch(1).await();
        }
    }

    @Simulation(seeds = 3)
    void oneAssertionWithManyValues(Sim sim) {
        assertEquals(0, sim.seed());
    }

    @Simulation(seeds = 2, enumerate = "schedules:1h")
    void abortsInEverySchedule(Sim sim) throws Exception {
        Triggers.preemptedWriter();
        assumeTrue(sim.seed() != 0);
    }

    @Simulation(seeds = 2)
    void countlessSchedules() throws InterruptedException {
        var count = new AtomicInteger();
        Triggers.inTwoThreads(() -> IntStream.range(0, 50).forEach(_ -> count.incrementAndGet()));
        assertEquals(100, count.get());
    }

    @Simulation(seeds = 2)
    void dataRace() throws InterruptedException {
        Triggers.inTwoThreads(() -> unguarded++);
        assertTrue(unguarded > 0);
    }

    @Simulation(seeds = 2)
    void dataRaceUntilEdited() throws InterruptedException {
        Triggers.inTwoThreads(() -> {
            if (!Triggers.isEdited()) {
                unguarded++;
            }
        });
    }

    /** The edit changes the message, and moves the bug away from the saved schedule. */
    @Simulation(seeds = 200)
    void reworded() throws InterruptedException {
        var count = new AtomicInteger();
        Triggers.inTwoThreads(Triggers.isEdited() ? () -> add(count) : () -> count.set(count.get() + 1));
        assertEquals(2, count.get(), Triggers.isEdited() ? "an update is lost" : "wrong count");
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void logsItsJvm(Sim sim) throws Exception {
        Triggers.staleLock(sim);
        logJvm();
    }

    /** Appends the ID of the real process to the log, followed by the number of children that its parent has. */
    static void logJvm() throws Exception {
        Detsim.escape("records the real process", () -> {
            var jvm = ProcessHandle.current();
            Files.writeString(Path.of(System.getProperty(LOG)),
                    jvm.pid() + " " + jvm.parent().orElseThrow().children().count() + "\n", StandardOpenOption.APPEND);
            return true;
        });
    }

    @Simulation(seeds = 3)
    void laterSeedReadsTheConsole() throws Exception {
        failOrReadConsole(Triggers.earlySeeds());
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void laterFaultReadsTheConsole(Sim sim) throws Exception {
        failOrReadConsole(Triggers.staleLock(sim));
    }

    /** Fails in state 1. A later run in state 2 keeps the search from ending until that failure has been printed. */
    private static void failOrReadConsole(int state) throws Exception {
        check(state != 1, "money was lost");
        if (state == 2) {
            assertTrue(Detsim.escape("reads the console", () -> awaitOutput("money was lost")), "nothing was printed");
        }
    }

    private static boolean awaitOutput(String text) throws IOException, InterruptedException {
        Path build = Path.of(System.getProperty(SummaryRow.DIRECTORY)).resolveSibling(".");
        try (var changes = build.getFileSystem().newWatchService()) {
            build.register(changes, StandardWatchEventKinds.ENTRY_MODIFY);
            while (!Files.readString(build.resolve("console.txt")).contains(text)) {
                var key = changes.poll(30, TimeUnit.SECONDS);
                if (key == null) {
                    return false;
                }
                key.pollEvents();
                key.reset();
            }
            return true;
        }
    }

    private static void add(AtomicInteger count) {
        for (int i = 0; i < 3; i++) {
            assertTrue(count.get() >= 0);
        }
        count.set(count.get() + 1);
    }

    private static void failsUntilEdited(int state) {
        assertTrue(state != 1 || Triggers.isEdited(), "the rare state");
    }

    private static void checkBoth(int state) {
        check(state != 1, "money was lost");
        check(state != 2, "two leaders");
    }

    private static void check(boolean condition, String message) {
        if (!condition) {
            throw new AssertionError(message);
        }
    }
}
