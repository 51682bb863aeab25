package dev.detsim.programs.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.detsim.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.config.Configurator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** A log level that a process sets has an effect in that process, and in no other process or run. */
@Tag("slow")
class LoggerSettingsTest {
    private static final String NAME = "settings";

    record Setting(String name, Node.Main enable, Callable<Boolean> isEnabled) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Setting> settings() {
        Callable<Boolean> logback = () -> LoggerFactory.getLogger(NAME).isTraceEnabled();
        Callable<Boolean> log4j = () -> LogManager.getLogger(NAME).isTraceEnabled();
        Callable<Boolean> jdk = () -> System.getLogger(NAME).isLoggable(System.Logger.Level.TRACE);
        return Stream.of(
                new Setting("Logback's file",
                        () -> configure("logback.configurationFile", "log.xml",
                                "<configuration><root level=\"TRACE\"/></configuration>"),
                        logback),
                new Setting("Logback's API", () -> Logs.logger(NAME).setLevel(Level.TRACE), logback),
                new Setting("Log4j's property", () -> System.setProperty("log4j2.level", "TRACE"), log4j),
                new Setting("Log4j's file",
                        () -> configure("log4j2.configurationFile", "log.properties", "rootLogger.level=TRACE"), log4j),
                new Setting("Log4j's API", () -> Configurator.setRootLevel(org.apache.logging.log4j.Level.TRACE),
                        log4j),
                new Setting("the JDK's file",
                        () -> configure("java.util.logging.config.file", "log.properties", NAME + ".level=ALL"), jdk),
                new Setting("the JDK's API", () -> Logger.getLogger("").setLevel(java.util.logging.Level.ALL), jdk));
    }

    private static void configure(String property, String file, String text) throws IOException {
        System.setProperty(property, Files.writeString(Path.of("/tmp", file), text).toString());
    }

    @ParameterizedTest
    @MethodSource("settings")
    void appliesOnlyToItsProcess(Setting setting) throws Exception {
        Logs.simulator(0).run(_ -> {
            setting.enable().run();
            assertThat(setting.isEnabled().call()).as("in the test").isTrue();
        });
        Logs.simulator(1).run(sim -> {
            var nodes = sim.nodes("n", 2);
            nodes.forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());
            Logs.on(nodes.getFirst(), setting.enable());
            assertThat(nodes.getFirst().call(setting.isEnabled())).as("in the node").isTrue();
            assertThat(nodes.getLast().call(setting.isEnabled())).as("in another node").isFalse();
            assertThat(setting.isEnabled().call()).as("in the next run").isFalse();
        });
        assertThat(setting.isEnabled().call()).as("outside").isFalse();
    }
}
