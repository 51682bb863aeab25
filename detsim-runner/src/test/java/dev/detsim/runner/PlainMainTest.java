package dev.detsim.runner;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import dev.detsim.tests.runner.LastSeatMain;
import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sweeps from a {@code main} method, in a JVM that has only detsim and its dependencies on the class path. */
class PlainMainTest {
    /** This module's classes need Gson, which its jar contains. */
    private static final Pattern NEEDED =
            Pattern.compile("(classes|test-classes|detsim-.*|gson-.*|opentest4j-.*|byte-buddy-agent-.*)");

    @Tag("slow")
    @Test
    void findsShrinksAndReportsARaceCondition() throws Exception {
        var sweep = java("1");
        assertThat(sweep.status()).isEqualTo(1);
        assertThat(sweep.output()).containsSubsequence("failed: java.lang.AssertionError: the last seat was sold twice",
                "LastSeatMain.java:", "reproduce: run dev.detsim.tests.runner.LastSeatMain.main with the VM option",
                "Minimal trigger: 1 ", "Interleaving of the minimal run", "decrementAndGet",
                "Replay: verified in a fresh JVM");
        assertThat(Path.of(found("Trace viewer: (\\S+)", sweep.output()))).isNotEmptyFile();

        var replay = ProcessResult.of(new ProcessBuilder("sh", found("Fast replay: (\\S+)", sweep.output())));
        assertThat(replay.status()).isEqualTo(1);
        assertThat(found("trace hash (\\w+)\\)", replay.output()))
                .isEqualTo(found("trace hash (\\w+)\\)", sweep.output()));
    }

    @Test
    @Tag("slow")
    void passesInForkedJvmsAndReplaysAllSeeds() throws Exception {
        var sweep = java("2", "-Ddetsim.forks=1", "-Ddetsim.check=all", "-Ddetsim.races=fail", "-Ddetsim.seeds=10");
        assertThat(sweep.output()).contains("LastSeatMain.main: ran 10 of 10 seeds");
        assertThat(sweep.status()).as(sweep.output()).isZero();
    }

    private static ProcessResult java(String seats, String... options) throws Exception {
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> NEEDED.matcher(Path.of(entry).toFile().getName()).matches())
                .collect(Collectors.joining(File.pathSeparator));
        return AnotherJvm.of(LastSeatMain.class, seats).classPath(classPath).withAgent().options(options).run();
    }
}
