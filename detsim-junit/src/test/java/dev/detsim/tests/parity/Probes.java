package dev.detsim.tests.parity;

import static dev.detsim.tests.junit.Observed.note;

import dev.detsim.junit.Simulation;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Samples whose results show the effects of configuration parameters. */
public final class Probes {
    private Probes() {
    }

    /** Shows without waiting whether a timeout applies, if timeouts use a separate thread. */
    static void visit(String place) {
        note(place + (Thread.currentThread().getName().startsWith("junit-timeout") ? " with a timeout" : ""));
    }

    /** Needs Jupiter only under certain parameters. */
    public static class Simple {
        @TempDir
        @Nullable
        Path directory;

        @BeforeEach
        void before() {
            visit("before each");
        }

        @Simulation
        void second_test() {
            visit("test");
        }

        @Simulation
        void first_test() {
            note("has a directory: " + (directory != null));
        }

        @Simulation
        @Disabled("not ready")
        void disabled() {
            visit("disabled");
        }

        @AfterEach
        void after() {
            visit("after each");
        }
    }

    /** Always needs Jupiter. */
    @AlsoSimulated
    @ExtendWith(Extensions.Inspector.class)
    public static class Rich {
        @BeforeAll
        static void start() {
            visit("before all");
        }

        @Simulation
        void bare(TestInfo test) {
            visit(test.getDisplayName());
        }

        @ParameterizedTest
        @CsvSource({"de-CH, unused", "fr, unused"})
        void template(Locale locale) {
            visit("template " + locale);
        }

        @TestFactory
        List<DynamicTest> factory() {
            visit("factory");
            return List.of(DynamicTest.dynamicTest("dynamic", () -> note("dynamic")));
        }

        @AfterAll
        static void stop() {
            visit("after all");
        }
    }

    public static class Leaks {
        @Simulation
        void test() {
            note("test");
        }
    }

    public static class Unwanted extends Leaks {
    }

    /** Holds a plain test whose class has the name that the detected extension looks for. */
    public interface Plain {
        class Leaks {
            @Test
            void test() {
                note("test");
            }
        }
    }

    public static class Hangs {
        @Simulation
        void test() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }
}
