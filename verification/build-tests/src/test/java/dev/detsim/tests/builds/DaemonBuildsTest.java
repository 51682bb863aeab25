package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.tests.jvm.BuildShell;
import dev.detsim.tests.jvm.DaemonProcesses;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With each build tool, the daemon that has found a failure also serves its reproduce command. The test JVM has no agent unless it needs one. */
class DaemonBuildsTest {
    private static final String HASH = "Replay: verified .*trace hash (\\w+)";
    private static final String PLAIN_TEST = "src/test/java/shop/PlainTest.java";
    /** No simulation can start a program, so this test runs in the test JVM. */
    private static final String PROBE =
            """
                    class PlainTest {
                        @Test
                        void startsAProgram() throws Exception {
                            new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "--version").start().waitFor();
                            // SIMULATION
                            System.out.println("agents of the test JVM: " + java.lang.management.ManagementFactory.getRuntimeMXBean()
                                    .getInputArguments().stream().filter(argument -> argument.startsWith("-javaagent")).count());
                        }
                    """;

    @BeforeAll
    static void install() throws IOException {
        UserProject.installDetsim();
        UserProject.installPlugins();
    }

    @ParameterizedTest
    @CsvSource({"SUREFIRE, SeedsTest", "MAVEN_PLUGIN, PlainTest", "GRADLE_PLUGIN, SeedsTest",
        "GRADLE_PLUGIN, PlainTest"})
    void theReproduceCommandRunsInTheDaemonOfTheSweep(BuildTool tool, String test, @TempDir Path directory)
            throws Exception {
        assumeTrue(!tool.isGradle() || BuildShell.has("gradle"), "gradle is not on the PATH");
        boolean isPlain = test.equals("PlainTest");
        var project = tool.create(directory, isPlain);
        project.edit(PLAIN_TEST, "class PlainTest \\{", PROBE);
        String locally = "export CI=false XDG_RUNTIME_DIR='" + directory + "'; ";
        String secret =
                (tool.isGradle() ? " -P" : " -D") + "shop.db=postgres://shop:" + BuildTool.PASSWORD + "@db/shop";
        try {
            String sweep = project.run(locally + tool.command(List.of(test),
                    isPlain ? Map.of("all", "true", "seeds", "100") : Map.of(), isPlain));
            String replay = project.run(locally + found("reproduce: (.*)", sweep) + secret);

            assertThat(replay).contains("running in the daemon " + found("started the daemon (\\d+)", sweep));
            assertThat(found(HASH, replay)).isEqualTo(found(HASH, sweep));
            if (isPlain) {
                assertThat(sweep).contains("agents of the test JVM: 0");
                project.edit(PLAIN_TEST, "// SIMULATION", "dev.detsim.Simulator.seed(1).run(sim -> {});");
                assertThat(project.run(locally + tool.command(List.of("PlainTest#startsAProgram"), Map.of(), true)))
                        .contains("agents of the test JVM: 1");
            }
        } finally {
            DaemonProcesses.endAll(directory);
        }
    }
}
