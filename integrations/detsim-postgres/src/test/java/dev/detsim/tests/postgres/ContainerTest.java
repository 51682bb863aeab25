package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ContainerTest {
    @Test
    void containersBecomeNodesAndReplay(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.seeds=3", "-Ddetsim.check=all"),
                ContainerSamples.Annotated.class,
                ContainerSamples.Singleton.class, ContainerSamples.Url.class, ContainerSamples.Localhost.class);
        assertThat(run.output()).contains("5 tests passed, 0 failed",
                "the container [postgres:9.6] runs as PostgreSQL 1");
        assertThat(run.dockerRequests()).isEmpty();
    }

    @Test
    void anOptionEnumeratesFaultsOfTheContainer(@TempDir Path home) throws Exception {
        var run =
                ContainerJvm.run(home, List.of("-Ddetsim.seeds=1", "-Ddetsim.enumerate=faults"),
                        ContainerSamples.Retried.class);
        assertThat(run.output()).contains("a fault before each operation", "FAILED takesOneItem()", "but was: \"3\"",
                "verified");
    }

    @Test
    void aPlainTestWithAnotherContainerUsesDocker(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of(), ContainerSamples.OtherImage.class);
        assertThat(run.output())
                .contains("runs without simulation: the container [redis:7] without detsim-servers is not simulated");
        assertThat(run.dockerRequests()).isNotEmpty();
    }

    @Test
    void aSimulationFailsWithTheRemedyAndNeverContactsDocker(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.explain=0"), ContainerSamples.OtherUses.class);
        assertThat(run.output()).contains("0 tests passed, 7 failed", "map its image to a node",
                "add dev.detsim:detsim-kafka to the class path", "with the file [/docker-entrypoint-initdb.d/1.sh]",
                "with the fixed port [5432:5432/tcp]", "use the server through its client library",
                "the Docker command [logContainerCmd]", "the Docker networks of the container [postgres]");
        assertThat(run.dockerRequests()).isEmpty();
    }

    @Test
    void aBrokenInitScriptFailsAPlainTest(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.seeds=1", "-Ddetsim.explain=0"),
                ContainerSamples.BrokenSchema.class);

        assertThat(run.output()).contains("0 tests passed, 1 failed", "ContainerLaunchException", "syntax error")
                .doesNotContain("is not simulated");
    }

    @Test
    void aFailedStartThrowsAsWithDockerAndLeavesNoServer(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.explain=0"), ContainerSamples.FailedStarts.class);

        assertThat(run.output()).contains("3 tests passed, 0 failed");
        assertThat(run.dockerRequests()).isEmpty();
    }

    @Test
    void aSubclassGetsItsCallbacksOrIsRefused(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.explain=0"), ContainerSubclassSamples.Called.class,
                ContainerSubclassSamples.Refused.class);

        assertThat(run.output()).contains("8 tests passed, 3 failed", "the Docker command [copyArchiveToContainerCmd]",
                "the overridden method [copyFileToContainer]", "the overridden method [followOutput]");
        assertThat(run.dockerRequests()).isEmpty();
    }

    @Test
    void aContainerThatOnlyDockerCouldStartIsRefused(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.explain=0"), ContainerSamples.Limits.class);

        assertThat(run.output()).containsPattern("ssl=on.* is not simulated")
                .containsPattern("psql command .*other.sql.* is not simulated")
                .doesNotContain("ContainerLaunchException");
    }

    @Test
    void aPlainTestUsesDockerIfTheServerIsMissing(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home, List.of("-Ddetsim.postgres=" + home), ContainerSamples.Retried.class);

        assertThat(run.output()).contains("runs without simulation", "lacks the programs postgres and initdb");
        assertThat(run.dockerRequests()).isNotEmpty();
    }

    @Test
    void aMistypedOptionFailsAPlainTest(@TempDir Path home) throws Exception {
        var run = ContainerJvm.run(home,
                List.of("-Ddetsim.postgres=" + home.resolve("typo"), "-Ddetsim.seeds=1", "-Ddetsim.explain=0"),
                ContainerSamples.Retried.class);

        assertThat(run.output()).contains("0 tests passed, 1 failed", "typo], which does not exist")
                .doesNotContain("is not simulated");
    }

    @Test
    void aPlanOfAnEarlierBuildKillsTheContainer(@TempDir Path home) throws Exception {
        Path plan = Path.of("src/test/resources/kept/4ccfcffb/container-targets.txt").toAbsolutePath();
        var run = ContainerJvm.run(home, List.of("-Ddetsim.plan=" + plan, "-Ddetsim.explain=0"),
                ContainerSamples.Retried.class);

        assertThat(run.output()).contains("FAILED takesOneItem()", "but was: \"3\"");
    }
}
