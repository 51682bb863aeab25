package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tests that treat Logback as theirs in worlds side by side, in a JVM of its own: {@code detsim.all} settles whose loggers are. As with
 * Surefire, their class is loaded before there is an engine.
 */
final class OwnLoggers {
    private OwnLoggers() {
    }

    /** Prints what has failed. */
    public static void main(String[] args) {
        var run = Run.of(
                Map.of("detsim.all", "true", "detsim.seeds", "40", "detsim.parallel", "4", "detsim.explain", "0",
                        "detsim.races", "off"),
                List.of(selectClass(Audited.class)));
        System.out.println(run.events().stream()
                .filter(event -> event.startsWith("SUCCESSFUL") && event.contains(", TEST, ")).count()
                + " tests passed, failures: " + run.failures());
        System.out.println("shared: " + System.getProperty("detsim.share"));
    }

    /** An ordinary test: on a plain JVM nobody else logs meanwhile, or changes levels. */
    static class Audited {
        private static final Logger LOG = LoggerFactory.getLogger("audit");
        private final Path file = Path.of(System.getProperty("audit"));

        @BeforeEach
        void logsAllAtFirst() throws Exception {
            setLevel("DEBUG");
        }

        @Test
        void aLevelStaysAsItWasSet() throws Exception {
            assertThat(LOG.isDebugEnabled()).isTrue();
            Thread.sleep(10);
            assertThat(LOG.isDebugEnabled()).isTrue();
            setLevel("ERROR");
            Thread.sleep(10);
            assertThat(LOG.isDebugEnabled()).isFalse();
        }

        @Test
        void theConfiguredFileHasWhatWasLogged() throws Exception {
            Files.write(file, new byte[0]);
            LOG.info("paid");
            Thread.sleep(10);
            LOG.info("delivered");
            assertThat(Files.readAllLines(file)).containsExactly("paid", "delivered");
        }

        /** Logback is on the class path of this JVM only. */
        private void setLevel(String name) throws Exception {
            var level = Class.forName("ch.qos.logback.classic.Level");
            LOG.getClass().getMethod("setLevel", level).invoke(LOG, level.getField(name).get(null));
        }
    }
}
