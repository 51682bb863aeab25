package dev.detsim.tests.child;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Command;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.tools.ExecFileLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The options and the locale of a project's test JVM must not break the JVMs that detsim starts from it. */
@Tag("slow")
class ProjectOptionsTest {
    /** Runs a failing simulation from a JVM without the agent, and prints its report. */
    static class Failing {
        public static void main(String[] arguments) {
            System.setProperty("editor", "Jürgen");
            var listener = new SummaryGeneratingListener();
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(Failing.class)).build(), listener);
            listener.getSummary().getFailures().forEach(failure -> System.out.println(failure.getException()));
        }

        @Simulation(seeds = 2, races = "off")
        void fails(Sim sim) throws IOException {
            Path file = Files.createFile(Files.createTempDirectory("names").resolve("grüße.txt"));
            assertThat(file.resolveSibling(".").toFile().list()).containsExactly("grüße.txt");
            sim.command("ls", _ -> Command.output(file.toRealPath().toString()));
            assertThat(new ProcessBuilder("ls").start().inputReader().readLine()).endsWith("/grüße.txt");
            throw new AssertionError("the editor is intact: " + "Jürgen".equals(System.getProperty("editor")));
        }
    }

    private static String run(Map<String, String> variables, String option) throws Exception {
        return String.join("\n", AnotherJvm.of(Failing.class).options(option).environment(variables).run().succeeded());
    }

    /** The argument file has the same bytes in every locale of this JVM. File names and the output of commands must survive too. */
    @Test
    void propertiesSurviveALocaleThatLacksTheirCharacters(@TempDir Path directory) throws Exception {
        var report = run(Map.of("LC_ALL", "C"), "@" + Files.writeString(directory.resolve("args"), "-Dauthor=Müller"));
        assertThat(report).contains("the editor is intact: true", "verified in a fresh JVM");

        var script = Pattern.compile("Fast replay: '?([^'\n]*)").matcher(report).results().findFirst().orElseThrow();
        assertThat(ProcessResult.of(new ProcessBuilder(script.group(1))).output())
                .contains("the editor is intact: true");
    }

    @Test
    void aSerialFilterDoesNotApplyToDetsimsMessages() throws Exception {
        assertThat(run(Map.of(), "-Djdk.serialFilter=com.example.*;!*")).contains("the editor is intact: true",
                "verified in a fresh JVM");
    }

    /** Only the child loads the simulator, so its classes show what the child's JaCoCo was told. */
    @Test
    void theChildsJacocoLeavesOutTheSimulator(@TempDir Path directory) throws Exception {
        var agent = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> entry.contains("org.jacoco.agent-")).findFirst().orElseThrow();
        var data = directory.resolve("jacoco.exec");
        AnotherJvm.run(List.of("-javaagent:" + agent + "=destfile=" + data), ChildSamples.class, List.of("direct"))
                .succeeded();

        var coverage = new ExecFileLoader();
        coverage.load(data.toFile());
        assertThat(coverage.getSessionInfoStore().getInfos()).hasSize(2);
        assertThat(coverage.getExecutionDataStore().getContents()).extracting(ExecutionData::getName)
                .doesNotContain("dev/detsim/core/world/World");
    }
}
