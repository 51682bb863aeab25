package dev.detsim.tests.daemon;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM to which the user has given the agent, without a build plugin. */
@Tag("slow")
class BareAgentTest {
    private static final String ADVICE = "add these JVM options beside -javaagent: ";

    private ShopProject project;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        project = new ShopProject(directory);
        project.isTuned = false;
        project.options.put("agent", AnotherJvm.detsimAgent());
        project.options.put("seeds", "-Ddetsim.seeds=1");
    }

    @AfterEach
    void close() {
        project.close();
    }

    @Test
    void itNamesTheJvmOptionsUntilItHasThem() throws Exception {
        String output = project.build("-Ddetsim.races=off", "greets").output();
        assertThat(output).containsOnlyOnce(ADVICE);
        String advice = found(ADVICE + "(.*)", output);
        assertThat(advice).contains("-XX:TieredStopAtLevel=1", "GC");

        for (String option : advice.split(" ", -1)) {
            project.options.put(option, option);
        }
        assertThat(project.build("-Ddetsim.races=off", "greets").output()).contains("greets() SUCCESSFUL")
                .doesNotContain(ADVICE);
    }

    /** Gradle replaces {@code System.err}, and by default shows nothing of it. */
    @Test
    void aPlainSuiteShowsItsProgressEvenUnderGradle() throws Exception {
        project.edit("Main.java", "isTestJvm = true;",
                "System.setErr(new java.io.PrintStream(java.io.OutputStream.nullOutputStream()));");

        assertThat(project.build("-Dorg.gradle.test.worker=1", "-XX:TieredStopAtLevel=1", "-Ddetsim.all=true",
                "-Ddetsim.progress=1ms", "PlainTest").output()).containsOnlyOnce(ADVICE)
                .containsSubsequence(ADVICE, "detsim: finding the tests (", "detsim: running each test once");
    }
}
