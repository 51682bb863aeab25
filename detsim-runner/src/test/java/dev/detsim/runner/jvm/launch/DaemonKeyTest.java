package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.process.Settings;
import dev.detsim.runner.common.plugin.ContinuousIntegration;
import dev.detsim.runner.search.shard.Scheduler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DaemonKeyTest {
    private static final DaemonKey PLAIN = DaemonKey.of(List.of("java"), Map.of(), Map.of());

    private static DaemonKey withProperty(String name) {
        return DaemonKey.of(List.of("java", "-D" + name + "=1"), Map.of(name, "1"), Map.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"test", "it.test", "it.failIfNoSpecifiedTests", "detsim.seed", "detsim.races", "surefire.x",
        "failsafe.x", "maven.surefire.x", "org.gradle.x", "idea.x", "dev.detsim.launch.x", "dev.detsim.gradle.x",
        "dev.detsim.summary", "dev.detsim.hunt.x", "dev.detsim.build"})
    void leavesOutOnlyPropertiesThatNoSimulationSees(String name) {
        assertThat(withProperty(name)).isEqualTo(PLAIN);
        assertThat(Settings.isInherited(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "testing", "user.dir", "java.class.path", "detsim.share", "detsim.memory",
        "detsim.natives", "detsim.all", "junit.jupiter.x"})
    void hasAllOtherProperties(String name) {
        assertThat(withProperty(name)).isNotEqualTo(PLAIN);
    }

    @ParameterizedTest
    @CsvSource({"MAVEN_CMD_LINE_ARGS, true", "DETSIM_SEED, true", "OLDPWD, true", "SHOP, false", "TZ, false",
        "DETSIM_AGENT_POINTS, false", "DETSIM_POSTGRES, false", "DETSIM_ALL, false"})
    void hasTheEnvironmentButForTheRunnersOptions(String name, boolean isSame) {
        assertThat(DaemonKey.of(List.of("java"), Map.of(), Map.of(name, "1")).equals(PLAIN)).isEqualTo(isSame);
    }

    @ParameterizedTest
    @CsvSource({"-Xmx1g, true", "-javaagent:/a/detsim-agent-1.jar=debug, true",
        "-javaagent:/a/mockito-core-5.jar, true",
        "-javaagent:/a/tracer.jar=file=detsim-agent.jar, false", "-javaagent:/a/jacocoagent.jar=destfile=a.exec, true",
        "-javaagent:/a/jacocoagent.jar=append=false, false", "-javaagent:/a/jacocoagent.jar=output=tcpserver, false",
        "-javaagent:/mockito-core/other.jar, false",
        "-agentpath:/a/profiler.so, false", "--module-path=/a, false", "-Xbootclasspath/a:/a.jar, false"})
    void someOptionsRuleOutADaemon(String option, boolean isPossible) {
        assertThat(new ChildJvm(List.of("java", option), List.of()).argumentOfOneBuild().isEmpty())
                .isEqualTo(isPossible);
    }

    @ParameterizedTest
    @CsvSource({"CI, true, true", "CI, woodpecker, true", "CI, False, false", "CI, '', false", "JENKINS_URL, x, true",
        "HOME, x, false", "SLURM_JOB_ID, 7, true", "AWS_BATCH_JOB_ID, x, true", "KUBERNETES_SERVICE_HOST, x, false"})
    void recognizesCi(String variable, String value, boolean isCi) {
        assertThat(ContinuousIntegration.isOn(Map.of(variable, value))).isEqualTo(isCi);
    }

    @Test
    void theJobsOfEachShardSchedulerAreCi() {
        assertThat(Scheduler.variables().split(", ", -1)).isNotEmpty().allSatisfy(variable -> {
            assertThat(ContinuousIntegration.isOn(Map.of(variable, "0"))).isTrue();
            assertThat(ContinuousIntegration.isOn(Map.of(variable, "0", "CI", "false"))).isFalse();
        });
    }
}
