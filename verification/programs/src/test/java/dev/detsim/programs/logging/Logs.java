package dev.detsim.programs.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Runs simulations whose body and nodes configure Logback from {@code nodes.xml}. */
final class Logs {
    static final Path FILE = Path.of("/log/app.log");
    private static final String PROPERTY = "logback.configurationFile";
    private static final String CONFIGURATION = "dev/detsim/programs/logging/nodes.xml";
    /** The first run rewrites the classes of a library within one step. */
    private static final Duration WATCHDOG = Duration.ofMinutes(3);

    private Logs() {
    }

    static Simulator simulator(long seed) {
        return Simulator.seed(seed).watchdog(WATCHDOG);
    }

    static RunResult run(long seed, SimBody body) {
        return simulator(seed).run(sim -> {
            System.setProperty(PROPERTY, CONFIGURATION);
            body.run(sim);
        });
    }

    static Node node(Sim sim, String name) {
        return sim.node(name).property(PROPERTY, CONFIGURATION).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
    }

    static void on(Node node, Node.Main action) throws Exception {
        node.call(() -> {
            action.run();
            return true;
        });
    }

    static List<String> file(Node node) throws Exception {
        return node.call(() -> Files.readAllLines(FILE));
    }

    static Logger logger(String name) {
        return (Logger) LoggerFactory.getLogger(name);
    }

    static ListAppender<ILoggingEvent> capture(String name) {
        var appender = new ListAppender<ILoggingEvent>();
        appender.start();
        logger(name).addAppender(appender);
        return appender;
    }

    static List<String> messages(ListAppender<ILoggingEvent> appender) {
        return appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
