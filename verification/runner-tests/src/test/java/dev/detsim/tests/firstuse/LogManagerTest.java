package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import java.net.CookieManager;
import java.net.URI;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.logging.LoggerFactory;

/** The loggers of the JDK and of JUnit belong to the JVM. A library that implements them has scheduling points, which no world may reach. */
class LogManagerTest {
    private static final String MARK = "ran ";

    @Tag("slow")
    @Test
    void aRunDoesNotDependOnTheLogManagerOfTheJvm() throws Exception {
        List<String> usual = runs();
        assertThat(usual).hasSize(2).containsOnly(usual.getFirst());
        assertThat(runs("-Djava.util.logging.manager=" + CountingManager.class.getName())).isEqualTo(usual);
    }

    @Simulation(seeds = 1)
    void sharedLoggersAreNotThoseOfTheProcess() {
        var seen = new ArrayList<String>();
        var loggers = Stream.of(LogManagerTest.class.getName(), "jdk.event.security").map(Logger::getLogger).toList();
        for (Logger logger : loggers) {
            logger.setLevel(Level.ALL);
            logger.setFilter(line -> !seen.add(line.getMessage()));
        }
        log();
        loggers.getFirst().config("own");
        assertThat(seen).containsExactly("own");
    }

    private static List<String> runs(String... options) throws Exception {
        var all = Stream.of(AnotherJvm.agent(), Stream.of(options),
                Stream.of("-cp", System.getProperty("java.class.path"))).flatMap(part -> part).toList();
        return AnotherJvm.run(all, LogManagerTest.class, List.of()).succeeded().stream()
                .filter(line -> line.startsWith(MARK)).toList();
    }

    private static void log() {
        LoggerFactory.getLogger(LogManagerTest.class).config(() -> "of JUnit");
        Security.setProperty("detsim.test", "of the JDK");
    }

    public static void main(String[] args) {
        var junit = LoggerFactory.getLogger(Simulator.class);
        for (int i = 0; i < 2; i++) {
            var elapsed = new long[1];
            var run = Simulator.seed(1).run(_ -> {
                System.clearProperty("java.util.logging.manager");
                long start = System.nanoTime();
                junit.config(() -> "of a logger that is older than the world");
                log();
                new CookieManager().put(URI.create("http://shop"), Map.of("Set-Cookie", List.of("invalid")));
                elapsed[0] = System.nanoTime() - start;
            });
            System.out.println(MARK + run.hash() + " " + elapsed[0]);
        }
    }

    /** A manager whose loggers access shared memory, as those of JBoss LogManager do. */
    public static final class CountingManager extends LogManager {
        private static final AtomicInteger CALLS = new AtomicInteger();

        @Override
        public Logger getLogger(String name) {
            return new Logger(name, null) {
                @Override
                public boolean isLoggable(Level level) {
                    return CALLS.incrementAndGet() < 0;
                }
            };
        }
    }
}
