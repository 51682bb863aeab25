package dev.detsim.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.runner.LastSeatMain;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sweeps from a {@code main} method, in a JVM that has only detsim and its dependencies on the class path. */
class PlainMainTest {
    private static final Pattern NEEDED =
            Pattern.compile("(classes|test-classes|detsim-.*|opentest4j-.*|byte-buddy-agent-.*)");

    private record Exit(int status, String output) {
        String group(String pattern) {
            return Pattern.compile(pattern).matcher(output).results().findFirst()
                    .orElseThrow(() -> new AssertionError("no match for " + pattern + " in:\n" + output)).group(1);
        }
    }

    @Tag("slow")
    @Test
    void findsShrinksAndReportsARaceCondition() throws Exception {
        var sweep = java("1");
        assertThat(sweep.status()).isEqualTo(1);
        assertThat(sweep.output()).containsSubsequence("failed: java.lang.AssertionError: the last seat was sold twice",
                "LastSeatMain.java:", "reproduce: run dev.detsim.tests.runner.LastSeatMain.main with the VM option",
                "Minimal trigger: 1 ", "Interleaving of the minimal run", "decrementAndGet",
                "Replay: verified in a fresh JVM");
        assertThat(Path.of(sweep.group("Trace viewer: (\\S+)"))).isNotEmptyFile();

        var replay = run(List.of("sh", sweep.group("Fast replay: (\\S+)")));
        assertThat(replay.status()).isEqualTo(1);
        assertThat(replay.group("trace hash (\\w+)\\)")).isEqualTo(sweep.group("trace hash (\\w+)\\)"));
    }

    @Test
    @Tag("proof")
    void passesInForkedJvmsAndReplaysAllSeeds() throws Exception {
        var sweep = java("2", "-Ddetsim.forks=1", "-Ddetsim.check=all", "-Ddetsim.races=fail", "-Ddetsim.seeds=10");
        assertThat(sweep.output()).contains("LastSeatMain.main: ran 10 of 10 seeds");
        assertThat(sweep.status()).as(sweep.output()).isZero();
    }

    private static Exit java(String seats, String... options) throws Exception {
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> NEEDED.matcher(Path.of(entry).toFile().getName()).matches())
                .collect(Collectors.joining(File.pathSeparator));
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.matches("-javaagent:.*detsim-agent.*|-XX:.*")).forEach(command::add);
        command.addAll(List.of(options));
        command.addAll(List.of("-cp", classPath, LastSeatMain.class.getName(), seats));
        return run(command);
    }

    private static Exit run(List<String> command) throws Exception {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Exit(process.waitFor(), output);
    }
}
