package dev.detsim.tests.composed;

import static dev.detsim.tests.junit.Observed.note;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulations that use Jupiter's features. Some fail on purpose. */
public final class JupiterSamples {
    private JupiterSamples() {
    }

    static void sellLastSeat(int buyers) throws InterruptedException {
        var seats = new AtomicInteger(1);
        var threads = new ArrayList<Thread>();
        for (int buyer = 0; buyer < buyers; buyer++) {
            threads.add(Thread.ofPlatform().start(() -> {
                if (seats.get() > 0) {
                    seats.decrementAndGet();
                }
            }));
        }
        for (var thread : threads) {
            thread.join();
        }
        assertThat(seats.get()).isNotNegative();
    }

    /** Supplies a port, and notes its callback. */
    static final class Ports implements ParameterResolver, BeforeEachCallback {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == int.class;
        }

        @Override
        public Integer resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return 7000;
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            note("extension");
        }
    }

    @ExtendWith(Ports.class)
    public static class WholeLifecycle {
        private static int starts;

        WholeLifecycle(Sim sim) {
            note("constructor " + sim.seed());
        }

        @BeforeAll
        static void start(Sim sim) {
            note("before all " + sim.seed() + ", start " + ++starts);
        }

        @BeforeEach
        void prepare(TestInfo test) {
            note("before " + test.getDisplayName());
        }

        @Simulation(seeds = 2)
        void serves(int port, Sim sim, @TempDir Path directory) {
            note("test " + sim.seed() + " " + port + " " + Files.isDirectory(directory));
        }

        @AfterAll
        static void stop() {
            note("after all");
        }
    }

    public static class Parameterized {
        @Simulation
        @ParameterizedTest(name = "{0} buyers")
        @ValueSource(ints = {1, 2})
        void sells(int buyers, Sim sim) throws InterruptedException {
            note("buyers " + buyers);
            sellLastSeat(buyers);
        }

        @Simulation(seeds = 2)
        @RepeatedTest(2)
        void repeats(RepetitionInfo repetition) {
            note("repetition " + repetition.getCurrentRepetition());
        }

        @Simulation(seeds = 2)
        @ParameterizedTest
        @org.junit.jupiter.params.provider.MethodSource("missing")
        void hasNoArguments(int buyers) {
            note("never");
        }
    }

    /** The same race, with and without a long setup. It notes each lost update instead of failing. */
    @Simulation
    public static class LongSetUp {
        @BeforeEach
        void start(TestInfo test) throws InterruptedException {
            var counter = new AtomicInteger();
            for (int round = 0; test.getDisplayName().startsWith("late") && round < 10; round++) {
                IntStream.range(0, 500).forEach(_ -> counter.incrementAndGet());
                Thread.sleep(1);
            }
        }

        @Test
        void early() throws InterruptedException {
            race("early");
        }

        @Test
        void late() throws InterruptedException {
            race("late");
        }

        private static void race(String name) throws InterruptedException {
            var seats = new AtomicInteger(1);
            Runnable book = () -> seats.addAndGet(seats.get() > 0 ? -1 : 0);
            var other = Thread.ofPlatform().start(book);
            book.run();
            other.join();
            if (seats.get() < 0) {
                note(name);
            }
        }
    }

    public abstract static class Base {
        @Nested
        class Inherited {
            @Test
            void inherited() {
                note("inherited");
            }
        }
    }

    @Simulation(seeds = 2)
    public static class WholeClass extends Base {
        @Test
        void plain() {
            note("plain");
        }

        @Test
        @Simulation(seeds = 1)
        void own() {
            note("own");
        }

        @TestFactory
        Stream<DynamicTest> dynamic() {
            return Stream.of(DynamicTest.dynamicTest("one", () -> note("dynamic")));
        }

        @Nested
        class Inner {
            @Test
            void nested(Sim sim) {
                note("nested");
            }
        }
    }

    @ParameterizedClass
    @ValueSource(strings = {"a", "b"})
    public static class ClassArguments {
        private final String name;

        ClassArguments(String name) {
            this.name = name;
        }

        @Simulation(seeds = 1)
        void uses() {
            note("name " + name);
        }
    }

    public static class Mixed {
        @BeforeAll
        static void start() {
            note("before all");
        }

        @Test
        void plain() {
            note("plain");
        }

        @Simulation(seeds = 1)
        void simulated() {
            note("simulated");
        }
    }

    @Simulation
    public static class Conditions {
        @Test
        @EnabledIfEnvironmentVariable(named = "PATH", matches = ".+", disabledReason = "no path")
        @Simulation(seeds = 1)
        void enabled() {
            note("enabled");
        }

        @Test
        @DisabledIfSystemProperty(named = "java.version", matches = ".+", disabledReason = "has a version")
        void disabled() {
            note("disabled");
        }
    }

    @Simulation(seeds = 1, delays = Delays.NONE)
    public static class Strict {
        @Test
        @Timeout(value = 1, unit = TimeUnit.MINUTES)
        void timesOut() throws InterruptedException {
            Thread.sleep(Duration.ofMinutes(2));
        }

        @Test
        void throwsElsewhere() throws InterruptedException {
            Thread.ofPlatform().start(() -> {
                throw new IllegalStateException("in another thread");
            }).join();
        }

        @Test
        void isRefused() throws IOException {
            note("refused");
            new ProcessBuilder("true").start();
        }
    }

    @Simulation(seeds = 1, delays = Delays.NONE)
    public static class Teardown {
        private boolean isUp = true;

        @Test
        void breaksAnInvariantLast(Sim sim) {
            sim.always("is up", () -> isUp);
            isUp = false;
        }

        @AfterEach
        void repair() {
            isUp = true;
        }
    }
}
