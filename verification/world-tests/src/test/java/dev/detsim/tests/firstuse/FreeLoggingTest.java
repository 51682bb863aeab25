package dev.detsim.tests.firstuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A log level does not change a run, and the free calls that achieve this hide no race of the program. */
@Tag("slow")
class FreeLoggingTest {
    private static final int SEEDS = 40;
    private static final String LOGBACK = """
            <configuration>
              <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%d %thread %level %logger %msg%n</pattern></encoder>
              </appender>
              <root level="${level}"><appender-ref ref="console"/></root>
            </configuration>
            """;
    private static final String LOG4J = """
            <Configuration>
              <Appenders><Console name="console"><PatternLayout pattern="%d %t %level %c %msg%n"/></Console></Appenders>
              <Loggers><Root level="${sys:level}"><AppenderRef ref="console"/></Root></Loggers>
            </Configuration>
            """;

    private record Seat(int row) {
    }

    @ParameterizedTest
    @ValueSource(strings = {"logback", "jdk"})
    void eachSeedHasTheSameRunAtInfoAndAtDebug(String library, @TempDir Path directory) throws Exception {
        assertSameRuns(library, directory);
    }

    @LongTest(quickForm = "eachSeedHasTheSameRunAtInfoAndAtDebug")
    @ParameterizedTest
    @ValueSource(strings = {"log4j", "slf4j-simple"})
    void soItHasWithOtherLibraries(String library, @TempDir Path directory) throws Exception {
        assertSameRuns(library, directory);
    }

    @LongTest(quickForm = "eachSeedHasTheSameRunAtInfoAndAtDebug")
    @Test
    void aLibraryThatTheUserSearchesKeepsItsSchedulingPoints(@TempDir Path directory) throws Exception {
        var output = output("logback", directory, "-Ddetsim.memory=ch.qos.logback.");
        assertThat(runsAt("DEBUG", output)).hasSize(SEEDS).isNotEqualTo(runsAt("INFO", output));
    }

    private static List<String> output(String library, Path directory, String... options) throws Exception {
        Path file = Files.writeString(directory.resolve("log.xml"), library.equals("logback") ? LOGBACK : LOG4J);
        return AnotherJvm.of(FreeLoggingTest.class, library).withAgent().classPath(LoggersTest.classPath(library))
                .options("-D" + library + ".configurationFile=" + file, "-Dorg.slf4j.simpleLogger.log.DEBUG=debug",
                        "-Dorg.slf4j.simpleLogger.logFile=System.out")
                .options(options).run().succeeded();
    }

    /** The trace hashes differ, because they cover what is printed. */
    private static void assertSameRuns(String library, Path directory) throws Exception {
        var result = output(library, directory);
        assertThat(result).filteredOn(line -> line.contains("books Seat[row=7]")).hasSize(2 * SEEDS);
        assertThat(runsAt("DEBUG", result)).isEqualTo(runsAt("INFO", result)).hasSize(SEEDS)
                .anyMatch(run -> run.endsWith("false")).anyMatch(run -> run.endsWith("true"));
    }

    private static List<String> runsAt(String level, List<String> output) {
        return output.stream().filter(line -> line.startsWith("at " + level)).map(line -> line.split(": ", 2)[1])
                .toList();
    }

    public static void main(String[] args) {
        for (long seed = 0; seed < SEEDS; seed++) {
            for (String level : List.of("INFO", "DEBUG")) {
                RunResult run = Simulator.seed(seed).result(_ -> sellTwice(debugLog(args[0], level)));
                System.out
                        .println("at %s: %d steps, %d ns, %b".formatted(level, run.steps(), run.nanos(), run.passed()));
            }
        }
    }

    private static Consumer<Seat> debugLog(String library, String level) {
        if (library.equals("jdk")) {
            System.setProperty("java.util.logging.SimpleFormatter.format", "%5$s%n");
            Logger.getLogger("").getHandlers()[0].setLevel(Level.ALL);
            var log = Logger.getLogger("seats");
            log.setLevel(level.equals("DEBUG") ? Level.FINE : Level.INFO);
            return seat -> log.log(Level.FINE, "books {0}", seat);
        }
        System.setProperty("level", level);
        var log = LoggerFactory.getLogger(level);
        return seat -> log.debug("books {}", seat);
    }

    private static void sellTwice(Consumer<Seat> log) throws InterruptedException {
        var free = new AtomicInteger(1);
        Runnable book = () -> {
            log.accept(new Seat(7));
            if (free.get() > 0) {
                free.decrementAndGet();
            }
        };
        var other = Thread.ofPlatform().start(book);
        book.run();
        other.join();
        assertThat(free).hasValue(0);
    }

    private static Optional<Throwable> firstFailure(SimBody body) {
        return LongStream.range(0, 300).mapToObj(seed -> Simulator.seed(seed).result(body).failure())
                .flatMap(Optional::stream).findFirst();
    }

    /** Its text is inconsistent only if another thread runs in the middle of {@code toString}. */
    private static final class Range {
        private volatile int[] bounds = {0, 1};
        private volatile boolean wasTorn;

        @Override
        public String toString() {
            int from = bounds[0];
            int to = bounds[1];
            wasTorn |= to != from + 1;
            return from + ".." + to;
        }
    }

    @Test
    void aRaceInAnArgumentIsFound() {
        assertThat(firstFailure(_ -> {
            var range = new Range();
            var other = Thread.ofPlatform().start(() -> range.bounds = new int[] {5, 6});
            Logger.getLogger("ranges").log(Level.INFO, "{0}", range);
            other.join();
            assertThat(range.wasTorn).as("torn").isFalse();
        })).get().asString().contains("torn");
    }

    private static final class Account {
        synchronized void close() {
            Logger.getLogger("accounts").info("closed");
        }

        @Override
        public synchronized String toString() {
            return "an account";
        }
    }

    @Test
    void aDeadlockWithTheLockOfAHandlerIsFound() {
        assertThat(firstFailure(_ -> {
            Logger.getLogger("").getHandlers()[0].setFormatter(new SimpleFormatter() {
                @Override
                public synchronized String format(LogRecord entry) {
                    return super.format(entry);
                }
            });
            var account = new Account();
            var other = Thread.ofPlatform().start(account::close);
            Logger.getLogger("accounts").log(Level.INFO, "{0}", account);
            other.join();
        })).get().isInstanceOf(DeadlockError.class);
    }

    @Test
    void aTestThatReadsALogTooEarlyFails() {
        assertThat(firstFailure(_ -> {
            var text = new ByteArrayOutputStream();
            var handler = new StreamHandler(text, new SimpleFormatter());
            Logger.getLogger("jobs").addHandler(handler);
            assertThat(logBetweenTwoLines(() -> {
                handler.flush();
                return text.toString(UTF_8);
            })).as("half a log").isFalse();
        })).get().asString().contains("half a log");
    }

    @Test
    void soDoesOneThatReadsStandardErrorTooEarly() {
        assertThat(firstFailure(_ -> {
            var text = new ByteArrayOutputStream();
            System.setErr(new PrintStream(text, true, UTF_8));
            assertThat(logBetweenTwoLines(() -> text.toString(UTF_8))).as("half a log").isFalse();
        })).get().asString().contains("half a log");
    }

    /** Returns whether the reader has seen only one of two lines, between which only the logger has scheduling points. */
    private static boolean logBetweenTwoLines(Supplier<String> reader) throws InterruptedException {
        System.Logger log = System.getLogger("jobs");
        var other = Thread.ofPlatform().start(() -> {
            log.log(System.Logger.Level.INFO, "first");
            log.log(System.Logger.Level.INFO, "second");
        });
        String seen = reader.get();
        other.join();
        return seen.contains("first") && !seen.contains("second");
    }

    @Test
    void aLoopThatOnlyLogsLetsOtherThreadsRun() {
        var run = Simulator.seed(1).result(_ -> {
            Logger.getLogger("").getHandlers()[0].setFilter(_ -> false);
            System.Logger log = System.getLogger("waits");
            var isDone = new boolean[1];
            var hasStarted = new AtomicBoolean();
            Thread.ofPlatform().start(() -> {
                while (!hasStarted.get()) {
                    Thread.onSpinWait();
                }
                isDone[0] = true;
            });
            hasStarted.set(true);
            while (!isDone[0]) {
                log.log(System.Logger.Level.INFO, "still waiting");
            }
        });
        assertThat(run.failure()).isEmpty();
    }
}
