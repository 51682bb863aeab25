package dev.detsim.tests.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.DaemonProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.jacoco.agent.rt.RT;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.tools.ExecFileLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a daemon starts, is found and ends. */
@Tag("slow")
@Timeout(600)
class DaemonLifeTest {
    private static final String PASSED = "greets() SUCCESSFUL";

    private ShopProject project;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        project = new ShopProject(directory);
    }

    @AfterEach
    void endDaemons() {
        project.close();
    }

    /** Reading the pipe to its end would block if the daemon held it open. */
    @Test
    void outlivesItsBuildUntilItIsStopped() throws Exception {
        var first = new ShopProject.Build(
                new String(project.command("sellsOnce").start().getInputStream().readAllBytes(), UTF_8), "");
        var daemon = first.daemon().orElseThrow();
        assertThat(first.output()).containsOnlyOnce("the daemon").contains("Replay: verified in the same JVM");
        assertThat(Files.getPosixFilePermissions(project.root.resolve("detsim")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));

        String seed = first.output().replaceFirst("(?s).*?(-Ddetsim.seed=\\d+).*", "$1");
        var reproduced = project.build(seed, "sellsOnce");
        assertThat(reproduced.daemon()).contains(daemon);
        assertThat(reproduced.output()).contains("sellsOnce() FAILED");
        assertThat(project.build("-Ddetsim.daemon=off", "greets").output()).contains(PASSED).doesNotContain("daemon");

        assertThat(project.build("-Ddetsim.daemon=stop", "greets").output()).contains("stopped 1 daemon", PASSED);
        DaemonProcesses.awaitEnd(daemon);
        assertThat(project.daemonFiles()).isEmpty();
    }

    @Test
    void theNextBuildWorksAfterAKillAndAfterACrash() throws Exception {
        var killed = project.build("greets").daemon().orElseThrow();
        killed.destroyForcibly();
        DaemonProcesses.awaitEnd(killed);

        assertThat(project.build("greets").output()).contains("started the daemon", PASSED);
        assertThat(project.build("halts", "greets").output()).contains("running in the daemon", "halts() FAILED",
                "that runs simulations has exited", PASSED);
        assertThat(project.build("greets").output()).contains(PASSED);
    }

    @Test
    void aSecondBuildGetsAnotherDaemonAndASignalCancelsTheFirst() throws Exception {
        project.options.put("seeds", "-Ddetsim.seeds=" + Integer.MAX_VALUE);
        var daemon = project.build("-Ddetsim.seeds=1000", "waits").daemon().orElseThrow();
        var endless = project.command("-Ddetsim.progress=100ms", "waits").start();
        try (var output = endless.inputReader(UTF_8)) {
            assertThat(output.lines().filter(line -> line.contains("daemon")).findFirst())
                    .contains("detsim: running in the daemon " + daemon.pid());
            assertThat(output.lines().filter(line -> line.contains("ShopTest.waits")).findFirst()).isPresent();

            var other = project.build("-Ddetsim.seeds=1", "greets");
            assertThat(other.output()).contains("started the daemon", PASSED).doesNotContain("waits");

            endless.toHandle().destroy();
            assertThat(output.lines()).noneMatch(line -> line.contains("greets") || line.contains("observed"));
            DaemonProcesses.awaitEnd(daemon);
        } finally {
            endless.destroyForcibly();
        }
    }

    @Test
    void eachBuildOfADaemonHasTheCoverageOfAFreshJvm() throws Exception {
        String jacoco = RT.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        // The plugins put detsim's agent first.
        project.options.put("agent", AnotherJvm.detsimAgent());
        project.options.put("plugin", "-Ddev.detsim.launch.added=agent");
        project.options.put("jacoco", "-javaagent:" + jacoco + "=destfile=jacoco.exec");
        project.buildInCi("greets");
        var fresh = takeCoverage();

        assertThat(project.build("greets", "waits").output()).contains("started the daemon");
        assertThat(takeCoverage()).containsOnlyKeys(fresh.keySet()).isNotEqualTo(fresh);
        var warm = project.build("greets");
        assertThat(warm.isWarm()).as(warm.output()).isTrue();
        assertThat(takeCoverage()).containsKey("shop/Shop").isEqualTo(fresh);

        project.addAll(LateInput.SHARED_CONSTANT_FROM_A_METHOD.files("shop", 1));
        project.addAll(LateInput.METHOD.files("shop.late", 1));
        project.buildInCi("OneTest", "late.OneTest");
        var ofAllSeeds = takeCoverage();
        project.build("OneTest", "late.OneTest");
        assertThat(takeCoverage()).containsKeys("shop/Part", "shop/Source", "shop/late/Part").isEqualTo(ofAllSeeds);
        assertThat(project.build("OneTest", "late.OneTest").output().split("2 reused", -1)).hasSize(3);
        assertThat(takeCoverage()).isEqualTo(ofAllSeeds);

        project.close();
        assertThat(project.root.resolve("jacoco.exec")).doesNotExist();
    }

    /** Returns the probes of the project's classes, and deletes their file. */
    private Map<String, String> takeCoverage() throws IOException {
        var file = project.root.resolve("jacoco.exec");
        var loader = new ExecFileLoader();
        loader.load(file.toFile());
        Files.delete(file);
        return loader.getExecutionDataStore().getContents().stream().filter(data -> data.getName().startsWith("shop/"))
                .collect(Collectors.toMap(ExecutionData::getName, data -> Arrays.toString(data.getProbes())));
    }

    @Test
    void aBuildWithoutADaemonSaysWhy() throws Exception {
        assertThat(project.build("-Xbootclasspath/a:more", "greets").output()).contains(PASSED)
                .containsOnlyOnce("without a daemon, because their JVM has the option [-Xbootclasspath/a:more]");

        Files.setPosixFilePermissions(Files.createDirectories(project.root.resolve("detsim")),
                PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(project.build("greets").output()).contains(PASSED).containsOnlyOnce("only you can enter");
        assertThat(project.daemonFiles()).isEmpty();
    }
}
