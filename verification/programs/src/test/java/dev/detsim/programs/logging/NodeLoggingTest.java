package dev.detsim.programs.logging;

import static dev.detsim.programs.logging.Logs.capture;
import static dev.detsim.programs.logging.Logs.file;
import static dev.detsim.programs.logging.Logs.logger;
import static dev.detsim.programs.logging.Logs.messages;
import static dev.detsim.programs.logging.Logs.node;
import static dev.detsim.programs.logging.Logs.on;
import static dev.detsim.programs.logging.Logs.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.core.ConsoleAppender;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.core.trace.TraceEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.logging.FileHandler;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.config.Configurator;
import org.apache.logging.log4j.core.config.builder.api.ConfigurationBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each run of a node has its own logging system, with its own levels, appenders and files. */
class NodeLoggingTest {
    @Test
    void logbackBelongsToTheNodeInEverySeed() {
        RunResult first = run(0, NodeLoggingTest::twoNodesWithLogback);
        run(1, NodeLoggingTest::twoNodesWithLogback);
        assertThat(run(0, NodeLoggingTest::twoNodesWithLogback).hash()).isEqualTo(first.hash());
    }

    private static void twoNodesWithLogback(Sim sim) throws Exception {
        var a = node(sim, "a");
        var b = node(sim, "b");
        var heardByA = a.call(() -> capture("app"));
        on(a, () -> logger("app").setLevel(Level.DEBUG));
        on(a, () -> logger("app").debug("detail of a"));
        on(b, () -> logger("app").debug("detail of b"));
        on(b, () -> logger("app").info("news of b"));
        assertThat(file(a)).containsExactly("DEBUG detail of a");
        assertThat(file(b)).containsExactly("INFO news of b");
        assertThat(messages(heardByA)).containsExactly("detail of a");
        a.restart();
        assertThat(a.call(() -> logger("app").isDebugEnabled())).isFalse();
    }

    @Tag("slow")
    @Test
    void log4jBelongsToTheNode() {
        run(0, sim -> {
            var a = node(sim, "a");
            on(a, () -> Configurator.setLevel("app", org.apache.logging.log4j.Level.DEBUG));
            assertThat(a.call(() -> LogManager.getLogger("app").isDebugEnabled())).isTrue();
            assertThat(node(sim, "b").call(() -> LogManager.getLogger("app").isDebugEnabled())).isFalse();
        });
    }

    @Test
    void logbackEventsAreSymptomsOnceWhereverTheyGo() {
        var symptoms = run(0, sim -> on(node(sim, "a"), () -> {
            logger("app").info("routine");
            logger("app").warn("peer {} is slow", List.of("n2"));
            logger("audit").error("only in a file", new IOException("disk full"));
            Thread.sleep(100);
        })).recording().symptoms();

        assertThat(symptoms.all()).map(symptom -> symptom.count() + " " + symptom.text()).containsExactly(
                "1 WARN app: peer [n2] is slow", "1 ERROR audit: only in a file: java.io.IOException: disk full");
    }

    @Tag("slow")
    @Test
    void log4jEventsAreSymptomsOnceWhereverTheyGo() {
        var symptoms = run(0, sim -> on(node(sim, "a"), () -> {
            var builder = ConfigurationBuilderFactory.newConfigurationBuilder();
            builder.add(builder.newAppender("console", "Console"))
                    .add(builder.newAppender("file", "File").addAttribute("fileName", "/tmp/audit.log"))
                    .add(builder.newAppender("async", "Async").addComponent(builder.newAppenderRef("console")))
                    .add(builder.newRootLogger("info").add(builder.newAppenderRef("console")))
                    .add(builder.newLogger("app", "info").add(builder.newAppenderRef("file")))
                    .add(builder.newLogger("audit", "info").add(builder.newAppenderRef("file"))
                            .addAttribute("additivity", false))
                    .add(builder.newLogger("late", "info").add(builder.newAppenderRef("async"))
                            .addAttribute("additivity", false));
            Configurator.reconfigure(builder.build());
            LogManager.getLogger("app").info("routine");
            LogManager.getLogger("app").warn("peer {} is slow", 2);
            LogManager.getLogger("audit").error("only in a file", new IOException("disk full"));
            LogManager.getLogger("late").fatal("printed by another thread", new IOException("gone"));
            Thread.sleep(100);
        })).recording().symptoms();

        assertThat(symptoms.all()).map(symptom -> symptom.count() + " " + symptom.text()).containsExactly(
                "1 WARN app: peer 2 is slow", "1 ERROR audit: only in a file: java.io.IOException: disk full",
                "1 FATAL late: printed by another thread: java.io.IOException: gone");
    }

    @Test
    void javaUtilLoggingBelongsToTheNode() {
        run(0, sim -> {
            var a = node(sim, "a");
            var b = node(sim, "b");
            on(a, () -> {
                Files.createDirectories(Logs.FILE.getParent());
                java.util.logging.Logger.getLogger("").addHandler(new FileHandler(Logs.FILE.toString()));
                java.util.logging.Logger.getLogger("").setLevel(java.util.logging.Level.FINE);
                java.util.logging.Logger.getLogger("app").fine("detail of a");
            });
            on(b, () -> java.util.logging.Logger.getLogger("app").info("news of b"));
            assertThat(b.call(() -> java.util.logging.Logger.getLogger("").getLevel().getName())).isEqualTo("INFO");
            assertThat(String.join("\n", file(a))).contains("detail of a").doesNotContain("news of b");
        });
    }

    @Test
    void redirectedConsoleReceivesLinesWithTheirPlace() {
        run(7, sim -> {
            var printed = new ByteArrayOutputStream();
            on(node(sim, "a"), () -> {
                System.setOut(new PrintStream(printed, true, UTF_8));
                logger("app").warn("low");
            });
            assertThat(printed.toString(UTF_8)).matches("7 step=\\d+ a/\\S+ \\d+\\.\\d{6} WARN low\n");
        });
    }

    @Test
    void consoleAppenderCanWriteToRedirectedStandardError() {
        run(7, sim -> {
            var printed = new ByteArrayOutputStream();
            on(node(sim, "a"), () -> {
                System.setErr(new PrintStream(printed, true, UTF_8));
                var console = (ConsoleAppender<?>) logger("ROOT").getAppender("CONSOLE");
                console.setTarget("System.err");
                console.start();
                logger("app").warn("low");
            });
            assertThat(printed.toString(UTF_8)).endsWith("WARN low\n");
        });
    }

    @Test
    void failureReportHasEachLineOnceWhetherItGoesToTheConsoleOrOnlyToAFile() {
        RunResult failed = Logs.simulator(0).result(sim -> {
            on(node(sim, "a"), () -> {
                logger("app").warn("both");
                logger("audit").warn("filed");
            });
            throw new AssertionError("planted");
        });
        assertThat(failed.events()).map(TraceEvent::detail).filteredOn(detail -> detail.contains("WARN"))
                .satisfiesExactly(line -> assertThat(line).endsWith("WARN both"),
                        line -> assertThat(line).isEqualTo("[WARN] filed"));
    }

    @Test
    void loggingWithinAnEscapeReachesTheAppendersAndStaysInTheEscape() {
        long realPid = ProcessHandle.current().pid();
        run(0, _ -> {
            var heard = capture("quiet");
            logger("quiet").setAdditive(false);
            assertThat(Detsim.escape("logs", () -> {
                logger("quiet").info("outside");
                return ProcessHandle.current().pid();
            })).isEqualTo(realPid);
            assertThat(messages(heard)).containsExactly("outside");
        });
    }
}
