package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain JUnit classes with known results. {@link Triggers#isEdited} stands for a later commit. */
final class PlainSamples {
    private PlainSamples() {
    }

    private static boolean isSimulated() {
        return Triggers.seed() >= 0;
    }

    static class NewAssertion {
        @Test
        void sells() {
            assertEquals("paid", Triggers.isEdited() ? "refunded" : "paid");
            assertEquals(2, Triggers.seed() == 1 ? 1 : 2);
        }
    }

    static class NewRow {
        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void rows(int row) {
            assertTrue(row != 1 && !Triggers.isEdited());
        }
    }

    static class NewSimulatedRow {
        @Simulation
        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void rows(int row) {
            assertTrue(row != 1 && !Triggers.isEdited());
        }
    }

    static class NewDynamicTest {
        @TestFactory
        Stream<DynamicTest> rows() {
            return Stream.of(1, 2).map(
                    row -> DynamicTest.dynamicTest("row " + row, () -> assertTrue(row != 1 && !Triggers.isEdited())));
        }
    }

    static class NewDeadlock {
        @Test
        void hangs() throws InterruptedException {
            if (Triggers.isEdited()) {
                new CountDownLatch(1).await();
            }
            if (Triggers.seed() == 1) {
                new Semaphore(0).acquire();
            }
        }
    }

    static class KnownFailure {
        @Test
        void known() {
            assertFalse(isSimulated(), "known");
        }
    }

    static class NewAfterEach extends KnownFailure {
        @AfterEach
        void check() {
            assertFalse(Triggers.isEdited(), "a connection has leaked");
        }
    }

    static class NewAfterSimulation {
        @Simulation
        void known() {
            assertFalse(isSimulated(), "known");
        }

        @AfterEach
        void check() {
            assertFalse(Triggers.isEdited(), "a connection has leaked");
        }
    }

    static class NewAfterAll extends KnownFailure {
        @AfterAll
        static void check() {
            assertFalse(Triggers.isEdited(), "a connection has leaked");
        }
    }

    static class NewLeak extends KnownFailure {
        @Test
        void leaks() {
            if (Triggers.isEdited()) {
                Thread.ofPlatform().daemon(false).start(() -> new Semaphore(0).acquireUninterruptibly());
            }
        }
    }

    static class NewUncaughtException extends KnownFailure {
        @Test
        void throwsInTheBackground() throws InterruptedException {
            Thread.ofPlatform().start(() -> assertFalse(Triggers.isEdited())).join();
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class FailsBeforeTheNextMethodFallsBack {
        @Test
        void counts() {
            assertNotEquals(0, Triggers.seed());
        }

        @Test
        void usesATool() throws Exception {
            assertEquals(0, Triggers.startProcess());
        }
    }

    static class FailsBeforeALaterSeedFallsBack {
        @Test
        void counts() throws Exception {
            assertNotEquals(0, Triggers.seed());
            if (Triggers.seed() == 2) {
                Triggers.startProcess();
            }
        }
    }

    static class FailsBeforeItsTeardownFallsBack {
        @Test
        void counts() {
            assertNotEquals(0, Triggers.seed());
        }

        @AfterEach
        void dump() throws Exception {
            Triggers.startProcess();
        }
    }

    /** Only the message of the failing assertion starts a process. */
    static class DumpsOnFailure {
        @Test
        void counts() {
            assertNotEquals(1, Triggers.seed(), () -> {
                try {
                    return "status " + Triggers.startProcess();
                } catch (IOException | InterruptedException | RuntimeException e) {
                    return e.toString();
                }
            });
        }
    }

    /** The default order runs {@code test} before {@code write}. */
    static class DependsOnOrder extends OnlyFallsBack {
        private static boolean isPolluted;

        @Test
        void test() {
            assertFalse(isPolluted);
        }

        @Test
        void write() {
            isPolluted = true;
        }
    }

    /** The default order runs {@code test} before {@code write}. */
    static class PollutedUntilEdited {
        private static boolean isPolluted;

        @Test
        void test() {
            assertFalse(isPolluted);
        }

        @Test
        void write() {
            isPolluted = !Triggers.isEdited();
        }
    }

    static class OnlyFallsBack {
        @Test
        void usesATool() throws Exception {
            assertEquals(Triggers.isEdited() ? 1 : 0, Triggers.startProcess());
        }
    }

    static class SetUpEndsAfterFallback {
        @BeforeAll
        static void needsATool() throws Exception {
            int status = Triggers.startProcess();
            assertFalse(Triggers.isEdited(), "the tool is broken");
            assumeTrue(status != 0, "the tool is missing");
        }

        @AfterAll
        static void cleanUp() {
            System.out.println(isSimulated() ? "" : "cleaned up");
        }

        @Test
        void usesTheTool() {
            throw new AssertionError("must not run");
        }
    }

    static class SetUpFailsOnAPlainJvm extends KnownFailure {
        @BeforeAll
        static void start() {
            assertTrue(isSimulated(), "no server");
        }
    }

    static class SkippedOnAPlainJvm extends KnownFailure {
        @BeforeEach
        void start() {
            assumeTrue(isSimulated(), "no server");
        }
    }

    /** Passes only if the test's thread is delayed. On a plain JVM, the join stands for slow work that hides the race. */
    static class BackgroundStart {
        @Test
        void isReady() throws InterruptedException {
            var ready = new AtomicBoolean();
            var starter = Thread.ofPlatform().start(() -> {
                LockSupport.parkNanos(100_000);
                ready.set(true);
            });
            if (!isSimulated()) {
                starter.join();
            }
            assertTrue(ready.get());
        }
    }

    /** The harmless data race makes the stale-read check run seeds beyond those of the sweep. */
    static class FailsInALaterSeed {
        private int visits;

        @Test
        void counts() throws InterruptedException {
            Triggers.inTwoThreads(() -> visits++);
            assertTrue(visits > 0 && Triggers.seed() < 3);
        }
    }

    static class TwoMethods {
        @Test
        void rare() {
            assertTrue(Triggers.seed() != 5 || Triggers.isEdited());
        }

        @Test
        void other() {
            assertTrue(isSimulated());
        }
    }

    static class LogsItsJvm {
        @Test
        void first() throws Exception {
            SimulationSamples.logJvm();
        }

        @Test
        void second() throws Exception {
            SimulationSamples.logJvm();
        }
    }

    /** JUnit does not catch this error, so the test never finishes. */
    static class CrashesTheEngine {
        @Test
        void crashes() {
            throw new OutOfMemoryError("on purpose");
        }
    }
}
