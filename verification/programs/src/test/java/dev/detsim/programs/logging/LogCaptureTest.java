package dev.detsim.programs.logging;

import static dev.detsim.programs.logging.Logs.capture;
import static dev.detsim.programs.logging.Logs.file;
import static dev.detsim.programs.logging.Logs.logger;
import static dev.detsim.programs.logging.Logs.messages;
import static dev.detsim.programs.logging.Logs.node;
import static dev.detsim.programs.logging.Logs.on;
import static dev.detsim.programs.logging.Logs.run;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** An appender that the test attaches to its own loggers captures the events of its nodes. */
class LogCaptureTest {
    @Test
    void capturesByLoggerNameUntilItIsDetached() {
        run(0, sim -> {
            var all = capture("ROOT");
            var orders = capture("app.orders");
            var a = node(sim, "a");
            on(a, () -> logger("app.orders.Table").info("order {}", 1));
            on(node(sim, "b"), () -> logger("app.ordersAndMore").atWarn().log("more"));
            on(a, () -> logger("audit").info("not additive"));
            on(a, () -> logger("app").debug("disabled"));
            logger("app").info("body");
            logger("ROOT").detachAppender(all);
            a.restart();
            on(a, () -> logger("app.orders").info("order {}", 2));
            assertThat(messages(all)).containsExactly("order 1", "more", "body");
            assertThat(messages(orders)).containsExactly("order 1", "order 2");
            assertThat(all.list.get(1).getLevel()).isSameAs(Level.WARN);
            assertThat(Files.readAllLines(Logs.FILE)).as("the body's configured file").containsExactly("INFO body");
        });
    }

    @Test
    void levelOfTheTestAppliesOnlyToWhatItCaptures() {
        run(0, sim -> {
            var details = capture("app");
            logger("app").setLevel(Level.DEBUG);
            var errors = capture("net");
            logger("net").setLevel(Level.ERROR);
            var a = node(sim, "a");
            on(a, () -> {
                logger("app.Table").debug("none");
                logger("app.Table").debug("one {}", 1);
                logger("app.Table").debug("two {} {}", 1, 2);
                logger("app.Table").atDebug().log("fluent");
                logger("app.Table").trace("too fine");
                logger("net").info("connected");
                logger("net").error("lost");
            });
            assertThat(messages(details)).containsExactly("none", "one 1", "two 1 2", "fluent");
            assertThat(messages(errors)).containsExactly("lost");
            assertThat(file(a)).containsExactly("INFO connected", "ERROR lost");
        });
    }

    @Test
    void levelThatANodeSetsWinsOverThatOfTheTest() {
        run(0, sim -> {
            var heard = capture("ROOT");
            logger("ROOT").setLevel(Level.DEBUG);
            on(node(sim, "a"), () -> {
                logger("app").setLevel(Level.WARN);
                logger("app").info("disabled");
                logger("app").warn("enabled");
            });
            assertThat(messages(heard)).containsExactly("enabled");
        });
    }

    @Test
    void configuredAppenderCapturesOnceTheTestHasFetchedIt() {
        run(0, sim -> {
            var heard = (ListAppender<ILoggingEvent>) logger("ROOT").getAppender("LIST");
            assertThat(logger("ROOT").getAppender("FILE")).isNotNull();
            on(node(sim, "a"), () -> logger("app").info("news"));
            assertThat(messages(heard)).containsExactly("news");
            assertThat(Logs.FILE).isEmptyFile();
        });
    }

    @Test
    void eventOfALoggerThatTheNodeGotFromTheTestIsCapturedOnceWithTheMdcOfTheNode() {
        run(0, sim -> {
            var heard = capture("app");
            var ofTheBody = logger("app");
            on(node(sim, "a"), () -> {
                MDC.put("order", "17");
                ofTheBody.info("news");
            });
            assertThat(heard.list.getFirst().getMDCPropertyMap()).containsEntry("order", "17");
            assertThat(messages(heard)).containsExactly("news");
        });
    }

    @Test
    void captureSurvivesAResetOfTheNodeAndIgnoresPrivateContexts() {
        run(0, sim -> {
            var heard = capture("ROOT");
            on(node(sim, "a"), () -> {
                ((LoggerContext) LoggerFactory.getILoggerFactory()).reset();
                logger("app").info("after the reset");
                new LoggerContext().getLogger("app").info("private");
            });
            assertThat(messages(heard)).containsExactly("after the reset");
        });
    }

    @Test
    void appenderAroundTheSimulationCapturesBodyAndNodes() {
        var heard = capture("around");
        run(0, sim -> {
            logger("around").info("body");
            on(node(sim, "a"), () -> logger("around.Table").info("node"));
        });
        logger("around").detachAppender(heard);
        assertThat(messages(heard)).containsExactly("body", "node");
    }
}
