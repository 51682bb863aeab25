package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JacocoTest {
    private static final String OURS = "dev.detsim.*:java.*:javax.*:jdk.*:sun.*:com.sun.*";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -javaagent:jacocoagent.jar                              | -javaagent:jacocoagent.jar=excludes=OURS
            -javaagent:/a b/jacoco.jar=includes=a.*                 | -javaagent:/a b/jacoco.jar=excludes=OURS,includes=a.*
            -javaagent:jacoco.jar=destfile=/a b/c,excludes=a.*,x=1  | -javaagent:jacoco.jar=destfile=/a b/c,excludes=OURS:a.*,x=1
            """)
    void theAgentKeepsItsOptionsAndGetsTheExclusionsOnce(String given, String expected) {
        var changed = Jacoco.withExclusions(given);

        assertThat(changed).isEqualTo(expected.replace("OURS", OURS));
        assertThat(Jacoco.withExclusions(changed)).isEqualTo(changed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-javaagent:/jacoco-demo/mockito.jar", "-javaagent:other.jar=jacoco.jar", "-Dx=jacoco.jar"})
    void otherArgumentsStay(String argument) {
        assertThat(Jacoco.withExclusions(argument)).isEqualTo(argument);
    }
}
