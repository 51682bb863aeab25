package dev.detsim.programs.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.trace.TraceEvent;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.logging.log4j.CloseableThreadContext;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.MarkerManager;
import org.apache.logging.log4j.ThreadContext;
import org.apache.logging.log4j.message.ParameterizedMessage;
import org.apache.logging.log4j.message.StringMapMessage;
import org.apache.logging.log4j.util.Unbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.MarkerFactory;
import org.slf4j.helpers.MessageFormatter;

/** A further log statement changes no schedule, clock or hash code, and hides no bug. */
@Tag("slow")
class LogStatementsTest {
    private static final int SEEDS = 4;
    private static final String CONSOLE = """
            <configuration>
              <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%marker %X %kvp %msg%n</pattern></encoder>
              </appender>
              <root level="INFO"><appender-ref ref="console"/></root>
            </configuration>
            """;

    private static void logWithSlf4j(Object object) {
        var log = LoggerFactory.getLogger("app");
        log.info(MarkerFactory.getMarker("AUDIT"), "marked");
        log.atInfo().addMarker(MarkerFactory.getDetachedMarker("AUDIT")).log("marked");
        log.atLevel(org.slf4j.event.Level.INFO).addKeyValue("order", 7).addArgument(object).log("opened {}");
        MDC.putCloseable("order", "7").close();
        log.info("opened {} and {}", object, List.of(new Object()));
    }

    private static void logWithLog4j(Object object) {
        var log = LogManager.getLogger("app");
        log.info(MarkerManager.getMarker("AUDIT").addParents(MarkerManager.getMarker("ALL")), "marked");
        CloseableThreadContext.put("order", "7").put("user", "ann").push("pays").close();
        log.info("within {}", ThreadContext.getImmutableStack().asList());
        log.log(Level.forName("AUDIT", 350), "order {}", Unbox.box(7));
        log.info(new StringMapMessage().with("text", new ParameterizedMessage("order {}", 7)));
        log.info("opened {}", object);
    }

    @Test
    void statementsWithMarkersContextsAndObjectsLeaveTheRunUnchanged() {
        var usual = observations(_ -> {
        });
        assertThat(usual.stream().map(text -> text.substring(0, text.indexOf('['))).distinct()).hasSizeGreaterThan(1);
        assertThat(observations(LogStatementsTest::logWithSlf4j)).isEqualTo(usual);
        assertThat(observations(LogStatementsTest::logWithLog4j)).isEqualTo(usual);
    }

    /** Returns for each seed the order of three threads, their time, and the hash codes of a logged and a new object. */
    @SuppressWarnings("JdkObsolete") // Several threads append.
    private static List<String> observations(Consumer<Object> statements) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> {
            var seen = new StringBuffer();
            Logs.simulator(seed).run(_ -> {
                System.setProperty("log4j2.level", "INFO");
                System.setProperty("logback.configurationFile",
                        Files.writeString(Path.of("/tmp/log.xml"), CONSOLE).toString());
                LoggerFactory.getLogger("app").info("configured");
                LogManager.getLogger("app").info("configured");
                var object = new Object();
                var threads = new ArrayList<Thread>();
                for (char name : new char[] {'a', 'b', 'c'}) {
                    threads.add(Thread.ofPlatform().start(() -> {
                        for (int step = 0; step < 4; step++) {
                            statements.accept(object);
                            seen.append(name);
                        }
                    }));
                }
                for (Thread thread : threads) {
                    thread.join();
                }
                seen.append(List.of(System.nanoTime(), object.hashCode(), new Object().hashCode()));
            });
            return seen.toString();
        }).toList();
    }

    @Test
    void anObjectKeepsItsNumberOnTheConsole() {
        RunResult run = Logs.simulator(0).result(_ -> {
            var first = new Object();
            var hashed = new Object();
            System.out.println("hash " + hashed);
            LogManager.getLogger("app").error("objects {} {}", first, new Object());
            System.out.println(first.hashCode());
            LogManager.getLogger("app").error("objects {} {}", first, hashed);
            throw new AssertionError("records the events");
        });
        List<String> lines = run.events().stream().map(TraceEvent::detail).toList();
        String hashed = lines.stream().filter(line -> line.contains("hash java")).findFirst().orElseThrow();

        assertThat(lines).anyMatch(line -> line.endsWith("objects java.lang.Object@1 java.lang.Object@2"))
                .anyMatch(line -> line.endsWith("objects java.lang.Object@1 " + hashed.replaceFirst(".*hash ", "")));
    }

    @Test
    void aProgramThatReadsItsLogFileFindsTheHashCode() {
        Logs.run(0, _ -> {
            var object = new Object();
            LoggerFactory.getLogger("app").info("opened {}", object);
            assertThat(Files.readString(Logs.FILE)).endsWith("opened " + object + "\n");
        });
    }

    @Test
    void soDoesOneThatReadsTheConsoleOrUsesAFormatter() {
        Logs.simulator(0).run(_ -> {
            var formatted = new Object();
            assertThat(MessageFormatter.format("{}", formatted).getMessage()).isEqualTo(formatted.toString());
            var printed = new ByteArrayOutputStream();
            System.setOut(new PrintStream(printed, true, UTF_8));
            var logged = new Object();
            LogManager.getLogger("app").error("opened {}", logged);
            assertThat(printed.toString(UTF_8)).endsWith("opened " + logged + "\n");
        });
    }

    @Test
    void aRaceInTheSideEffectOfAnArgumentIsFound() {
        assertThat(firstFailure(_ -> {
            var calls = new AtomicInteger();
            var argument = new Object() {
                @Override
                public String toString() {
                    calls.set(calls.get() + 1);
                    return "an order";
                }
            };
            Runnable task = () -> LogManager.getLogger("app").error(MarkerManager.getMarker("AUDIT"), "{}", argument);
            var other = Thread.ofPlatform().start(task);
            task.run();
            other.join();
            assertThat(calls).as("lost update").hasValue(2);
        })).hasMessageContaining("lost update");
    }

    /** The exception leaves the free call, and the race after it is still found. */
    @Test
    void anArgumentThatThrowsReachesTheCaller() {
        assertThat(firstFailure(_ -> {
            var failures = new AtomicInteger();
            Runnable task = () -> {
                try {
                    LogManager.getLogger("app").error("{}", () -> List.of().getFirst());
                } catch (RuntimeException expected) {
                    failures.set(failures.get() + 1);
                }
            };
            var other = Thread.ofPlatform().start(task);
            task.run();
            other.join();
            assertThat(failures).as("%d failure", failures.get()).hasValue(2);
        })).hasMessageContaining("1 failure");
    }

    private static Throwable firstFailure(SimBody body) {
        return LongStream.range(0, 300).mapToObj(seed -> Logs.simulator(seed).result(body))
                .flatMap(run -> run.failure().stream()).findFirst().orElseThrow();
    }
}
