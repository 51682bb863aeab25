package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.process.Settings;
import dev.detsim.runner.jvm.launch.TestHosts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OptionValuesTest {
    @ParameterizedTest
    @ValueSource(strings = {"detsim.jdk", "detsim.JDK", "DETSIM.JDK", "detsim_jdk", "Detsim-Jdk"})
    void eachSpellingSelectsTheJdkAndIsHiddenFromNodes(String name) {
        assertThatThrownBy(() -> TestHosts.open("", Map.of(name, "no-such-jdk"), getClass(), List.of()))
                .hasMessageContaining("no-such-jdk");
        assertThat(Settings.isInherited(name)).isFalse();
    }

    @Test
    void anEarlierSourceAndTheDocumentedSpellingComeFirst() {
        var variables = Map.of("DETSIM_TIMELIMIT", "1s", "DETSIM_TIME_LIMIT", " 2s ", "DETSIM_TIME_LIMITS", "3s");
        assertThat(new OptionValues(List.of(Map.of("detsim.timeLimit", ""), variables)).get("detsim.timeLimit"))
                .contains("2s");
        assertThat(new OptionValues(List.of(Map.of("detsim.TIMELIMIT", "4s"), variables)).get("detsim.timeLimit"))
                .contains("4s");
        assertThat(OptionLookup.find(variables, "detsim.time")).isNull();
    }
}
