package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class ArgLineTest {
    private static final String AGENT = "\"-javaagent:/lib/detsim-agent.jar\"";
    private final Properties project = new Properties();
    private final Properties user = new Properties();

    private String line(String own) {
        return ArgLine.of("/lib/detsim-agent.jar", own, project, user);
    }

    @Test
    void theAgentComesFirst() {
        assertThat(line("")).isEqualTo(AGENT);
        assertThat(line("-Xmx1g")).isEqualTo(AGENT + " -Xmx1g");
    }

    @Test
    void findsJacocoAgentsWithTheirVersions() {
        String jar = "/my repo/org.jacoco.agent-0.7.4.201502262128-runtime.jar";
        assertThat(ArgLine.jacocoAgents("-javaagent:/a.jar \"-javaagent:" + jar + "=destfile=a.exec\""))
                .isEqualTo(Map.of(jar, "0.7.4.201502262128"));
    }

    @Test
    void optionsThatTheNewJdkRejectsAreRemoved() {
        String kept = "-Dtext='a -Djava.security.manager b' -Djava.security.manager=disallow";
        String given = "-Djava.security.manager=allow " + kept + " \"-Djava.ext.dirs=/my lib\"";
        assertThat(ArgLine.accepted(given))
                .isEqualTo("\"-Dtext=a -Djava.security.manager b\" -Djava.security.manager=disallow");
        assertThat(ArgLine.accepted(kept)).isEqualTo(kept);
        assertThat(ArgLine.rejected(given)).containsExactly("-Djava.security.manager=allow", "-Djava.ext.dirs=/my lib");
        assertThat(ArgLine.accepted("-XX:MaxPermSize=1g"))
                .isEqualTo("-XX:+IgnoreUnrecognizedVMOptions -XX:MaxPermSize=1g");
    }

    @Test
    void aSingleSeedRunsWithTheQuickCompiler() {
        user.setProperty("detsim.seed", "7");
        assertThat(ArgLine.tuned("-Xmx1g", user, Map.of(), Optional.empty()))
                .isEqualTo("-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:MetaspaceSize=256m -Xmx1g");
    }

    @Test
    void aMeasurementChoosesTheCompiler() {
        assertThat(ArgLine.tuned("", user, Map.of(), Optional.of(true))).contains("-XX:TieredStopAtLevel=1");

        user.setProperty("detsim.seed", "7");
        assertThat(ArgLine.tuned("", user, Map.of(), Optional.of(false))).doesNotContain("Tiered");
    }

    @Test
    void aCollectorInTheEnvironmentIsKept() {
        assertThat(ArgLine.tuned("-Xmx1g", user, Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseZGC"), Optional.empty()))
                .doesNotContain("GC");
    }

    @Test
    void aProjectThatHasTheAgentKeepsItsOwn() {
        project.setProperty("dev.detsim:detsim-agent:jar", "/m2/detsim-agent-1.jar");
        assertThat(line("-javaagent:@{dev.detsim:detsim-agent:jar}")).isEqualTo("-javaagent:/m2/detsim-agent-1.jar");
    }

    @Test
    void whatOtherPluginsHaveSetIsReplacedLate() {
        project.setProperty("mocks", "-javaagent:/lib/mockito$1.jar");
        user.setProperty("mocks", "-Dhidden");
        user.setProperty("more", "-Dx=1");
        assertThat(line("@{mocks} @{more} @{nobody} -Xmx1g"))
                .isEqualTo(AGENT + " -javaagent:/lib/mockito$1.jar -Dx=1  -Xmx1g");
    }

    @Test
    void jacocoLeavesOutWhatItCannotRead() {
        project.setProperty("argLine", "-javaagent:/m2/org.jacoco.agent-0.8.12-runtime.jar=destfile=/a/jacoco.exec");
        assertThat(line("@{argLine} -Dx=1")).isEqualTo(AGENT
                + " -javaagent:/m2/org.jacoco.agent-0.8.12-runtime.jar=excludes=dev.detsim.*:java.*:javax.*:jdk.*:sun.*:com.sun.*,"
                + "destfile=/a/jacoco.exec -Dx=1");
    }

    @Test
    void jacocoKeepsWhatTheProjectLeavesOut() {
        assertThat(line("-javaagent:/lib/other.jar \"-javaagent:/my m2/jacoco.jar=destfile=/a,excludes=a.*:b.*\""))
                .isEqualTo(AGENT + " -javaagent:/lib/other.jar \"-javaagent:/my m2/jacoco.jar=destfile=/a,"
                        + "excludes=dev.detsim.*:java.*:javax.*:jdk.*:sun.*:com.sun.*:a.*:b.*\"");
    }
}
