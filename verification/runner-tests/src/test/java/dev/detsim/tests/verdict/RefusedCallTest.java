package dev.detsim.tests.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A refused call on the way to a failure does not turn it into a fallback. A correct test with such a call still falls back. */
@Tag("slow")
class RefusedCallTest {
    @TempDir
    Path home;

    static class Samples {
        /** Returns 2, or 1 after a lost update. */
        private static int count() throws InterruptedException {
            var count = new AtomicInteger();
            Triggers.inTwoThreads(() -> count.set(count.get() + 1));
            return count.get();
        }

        private static String echo() throws IOException {
            try (var output = new ProcessBuilder("printf", "ready").start().getInputStream()) {
                return new String(output.readAllBytes(), UTF_8);
            }
        }

        private static String dumpThreads() throws IOException {
            Path file = Path.of(System.getProperty("java.io.tmpdir"), "threads-" + UUID.randomUUID());
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).dumpThreads(file.toString(),
                    HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
            String dump = Files.readString(file);
            Files.delete(file);
            return dump;
        }

        @Test
        void dumpsBeforeItsAssertion() throws Exception {
            int count = count();
            if (count != 2) {
                Triggers.startProcess();
            }
            assertEquals(2, count);
        }

        @Test
        void dumpsIntoItsMessage() throws Exception {
            int count = count();
            assertEquals(2, count, count == 2 ? "" : "state: " + echo());
        }

        @Test
        void dumpsInAFinallyBlock() throws Exception {
            int count = count();
            try {
                assertEquals(2, count);
            } finally {
                if (count != 2) {
                    Triggers.startProcess();
                }
            }
        }

        @Test
        void dumpsInACatchBlock() throws Exception {
            int errors = 0;
            try {
                assertEquals(2, count());
            } catch (AssertionError e) {
                errors += 1 + Triggers.startProcess();
            }
            assertEquals(0, errors);
        }

        @Test
        void dumpsInAnotherThread() throws Exception {
            int count = count();
            if (count != 2) {
                Thread.ofPlatform().start(new FutureTask<>(Samples::dumpThreads)).join();
            }
            assertEquals(2, count);
        }

        @Test
        void dumpsItsThreads() throws Exception {
            int count = count();
            assertEquals(2, count, count == 2 ? "" : dumpThreads());
        }

        @Test
        void dumpsInTheFirstSeed() throws Exception {
            if (Triggers.seed() == 0) {
                Triggers.startProcess();
            }
            assertNotEquals(0, Triggers.seed());
        }

        @Test
        void failsAfterASeedWithAHarmlessCall() throws Exception {
            if (Triggers.seed() == 1) {
                Triggers.startProcess();
            }
            assertNotEquals(3, Triggers.seed());
        }

        @Test
        void alwaysNeedsAProgram() throws Exception {
            assertThat(echo()).hasSize(5);
        }

        @Test
        void logsAHarmlessInterleaving() throws Exception {
            int count = count();
            if (count != 2) {
                Triggers.startProcess();
            }
            assertThat(count).isPositive();
        }

        @Test
        void checksAProgramInSomeInterleavings() throws Exception {
            assertEquals("ready", count() == 2 ? "ready" : echo());
        }

        @Test
        void dumpsInTheBackgroundInSomeInterleavings() throws Exception {
            if (count() != 2) {
                Thread.ofPlatform().start(new FutureTask<>(Samples::dumpThreads)).join();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dumpsBeforeItsAssertion", "dumpsIntoItsMessage", "dumpsInAFinallyBlock",
        "dumpsInACatchBlock", "dumpsInAnotherThread", "dumpsItsThreads"})
    void aTestThatWasFailingFailsAlsoWithOnlyThatSeed(String test) throws Exception {
        var result = build(test).run().expect(test, Verdict.FAILED);
        String seed = result.failures(test).getFirst().text("seed");

        assertThat(result.console()).contains("on its way to a failure");
        build(test).with("seeds=1", "base=" + seed).run().expect(test, Verdict.FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dumpsInTheFirstSeed", "failsAfterASeedWithAHarmlessCall"})
    void theOrderOfTheSeedsDoesNotMatter(String test) throws Exception {
        build(test).run().expect(test, Verdict.FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alwaysNeedsAProgram", "logsAHarmlessInterleaving", "checksAProgramInSomeInterleavings",
        "dumpsInTheBackgroundInSomeInterleavings"})
    void aCorrectTestFallsBack(String test) throws Exception {
        build(test).run().expect(test, Verdict.NOT_SIMULATED);
    }

    private Build build(String test) {
        return Build.of(home, Samples.class, test).with("all=true", "seeds=30");
    }
}
