package dev.detsim.tests.firstuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Each process has its own slf4j-simple, unless the user shares it. */
@Tag("slow")
class SimpleLoggerTest {
    private static final String PREFIX = "org.slf4j.simpleLogger.";

    @ParameterizedTest
    @ValueSource(strings = {"System.out", "System.err"})
    void aSharedOneWritesToTheRedirectedStream(String stream) throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-cp", LoggersTest.classPath("slf4j-simple"),
                "-Ddetsim.share=org.slf4j.", "-Dorg.slf4j.simpleLogger.logFile=" + stream,
                "-Dorg.slf4j.simpleLogger.showLogName=false")).toList();
        String expected = stream + " has [main] WARN low";

        assertThat(AnotherJvm.run(options, SimpleLoggerTest.class, List.of()).succeeded())
                .contains("simulated: " + expected, "real: " + expected);
    }

    public static void main(String[] args) {
        PrintStream console = System.out;
        String[] simulated = new String[1];
        Simulator.seed(1).run(_ -> simulated[0] = log());
        console.println("simulated: " + simulated[0]);
        console.println("real: " + log());
    }

    private static String log() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        System.setErr(new PrintStream(err, true, UTF_8));
        Logger logger = LoggerFactory.getLogger(SimpleLoggerTest.class);
        if (logger == LoggerFactory.getLogger(logger.getName())
                && logger == LoggerFactory.getILoggerFactory().getLogger(logger.getName())) {
            logger.warn("low");
        }
        return (out.size() > 0 ? "System.out has " : "System.err has ") + out.toString(UTF_8) + err.toString(UTF_8);
    }

    @Test
    void eachProcessHasItsOwnSettings() throws Exception {
        assertThat(AnotherJvm.of(OwnSettings.class).withAgent().classPath(LoggersTest.classPath("slf4j-simple")).run()
                .succeeded()).contains("[main] INFO app - opened java.lang.Object@1").last().isEqualTo("done");
    }

    /** Runs in a JVM that has slf4j-simple. */
    static final class OwnSettings {
        public static void main(String[] args) {
            Simulator.seed(0).run(_ -> {
                System.setProperty(PREFIX + "log.shop", "debug");
                assertThat(isDebug()).as("in the test").isTrue();
            });
            Simulator.seed(1).run(OwnSettings::oneNodeHasAnotherLevel);
            assertThat(isDebug()).as("outside").isFalse();
            Simulator.seed(2).run(OwnSettings::aNodeWritesToItsDisk);
            Simulator.seed(3).run(_ -> LoggerFactory.getLogger("app").info("opened {}", new Object()));
            aNodeUsesALoggerOfTheTest();
            System.out.println("done");
        }

        private static boolean isDebug() {
            return LoggerFactory.getLogger("shop.Parcels").isDebugEnabled();
        }

        private static Node start(Node node) {
            return node.main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        }

        private static void oneNodeHasAnotherLevel(Sim sim) throws Exception {
            var verbose = start(sim.node("a").property(PREFIX + "defaultLogLevel", "debug"));
            assertThat(verbose.call(OwnSettings::isDebug)).as("in the node").isTrue();
            assertThat(start(sim.node("b")).call(OwnSettings::isDebug)).as("in another node").isFalse();
            assertThat(isDebug()).as("in the next run").isFalse();
        }

        private static void aNodeWritesToItsDisk(Sim sim) throws Exception {
            var object = new Object();
            String text = start(sim.node("a").property(PREFIX + "logFile", "/tmp/app.log")).call(() -> {
                LoggerFactory.getLogger("app").info("opened {}", object);
                return Files.readString(Path.of("/tmp/app.log"));
            });
            assertThat(text).endsWith("INFO app - opened " + object + "\n");
        }

        /** The node never asks for a logger itself. */
        private static void aNodeUsesALoggerOfTheTest() {
            var symptoms = Simulator.seed(4).run(sim -> {
                System.setProperty(PREFIX + "log.audit", "debug");
                Logger logger = LoggerFactory.getLogger("audit");
                assertThat(start(sim.node("a")).call(() -> {
                    logger.error("not saved", new IOException("disk full"));
                    return logger.isDebugEnabled();
                })).as("the level of the test").isTrue();
                Thread.sleep(100);
            }).recording().symptoms();
            assertThat(symptoms.all()).map(Symptom::text).singleElement().asString().contains("not saved", "disk full");
        }
    }
}
