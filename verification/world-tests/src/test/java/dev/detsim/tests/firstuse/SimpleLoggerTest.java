package dev.detsim.tests.firstuse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All worlds share slf4j-simple, but it writes to the stream that the calling process has set, as on a real JVM. */
@Tag("slow")
class SimpleLoggerTest {
    @ParameterizedTest
    @ValueSource(strings = {"System.out", "System.err"})
    void writesToTheRedirectedStream(String stream) throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-cp", LoggersTest.classPath("slf4j-simple"),
                "-Dorg.slf4j.simpleLogger.logFile=" + stream, "-Dorg.slf4j.simpleLogger.showLogName=false")).toList();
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
}
