package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.junit.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No simulation enters a native library that the JVM has loaded earlier, unless the user allows it. The library counts its real calls. */
@Tag("slow")
class NativeVerdictTest {
    private static final Path COMPILER = Path.of("/usr/bin/cc");

    @TempDir
    Path home;

    static class Calls {
        static native int count();

        @Test
        void direct() {
            assertTrue(count() > 0);
        }

        @Test
        void inAThreadThatHidesErrors() throws InterruptedException {
            var result = new AtomicInteger();
            Thread.ofPlatform().uncaughtExceptionHandler((_, _) -> {}).start(() -> result.set(count())).join();
            assertTrue(result.get() > 0);
        }

        @Test
        void afterAFailure() {
            assertEquals(-1, Triggers.seed());
            assertTrue(count() > 0);
        }

        @Test
        void probesInAnInitializer() {
            assertEquals(0, Probe.RESULT);
        }

        @Simulation(seeds = 1)
        void simulation() {
            assertTrue(count() > 0);
        }
    }

    private static final class Probe {
        static final int RESULT = probe();

        private static int probe() {
            try {
                return Calls.count();
            } catch (UnsatisfiedLinkError absent) {
                return 0;
            }
        }
    }

    @BeforeAll
    @SuppressWarnings("restricted")
    static void loadTheLibrary(@TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(COMPILER), "needs a C compiler");
        Path source = Files.writeString(directory.resolve("count.c"), """
                static int calls;
                int Java_dev_detsim_tests_verdict_NativeVerdictTest_00024Calls_count(void) { return ++calls; }
                """);
        String library = directory.resolve("libcount.so").toString();
        assertThat(new ProcessBuilder(COMPILER.toString(), "-shared", "-fPIC", "-o", library, source.toString())
                .start().waitFor()).isZero();
        System.load(library);
    }

    @ParameterizedTest
    @CsvSource({"direct, NOT_SIMULATED, 1", "inAThreadThatHidesErrors, NOT_SIMULATED, 1", "afterAFailure, FAILED, 0",
        "probesInAnInitializer, PASSED, 0", "simulation, FAILED, 0"})
    void onlyTheRunWithoutSimulationReachesTheLibrary(String test, Verdict truth, int realCalls) throws Exception {
        int before = Calls.count();
        Build.of(home, Calls.class, test).with("all=true", "seeds=3").run().expect(test, truth);
        assertThat(Calls.count() - before - 1).isEqualTo(realCalls);
    }

    @Test
    void theOptionMayNameTheClassThatHasLoadedTheLibrary() throws Exception {
        System.setProperty("detsim.natives", NativeVerdictTest.class.getName());
        try {
            Build.of(home, Calls.class, "direct").with("all=true", "seeds=3").run().expect("direct", Verdict.PASSED);
        } finally {
            System.clearProperty("detsim.natives");
        }
    }
}
