package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class OptionPropertiesTest {
    @Test
    void aPropertyThatIsSetLaterIsFoundInAnySpelling() {
        assertThat(OptionProperties.find("detsim.natives")).isNull();
        System.setProperty("DETSIM.Natives", "com.example.");
        try {
            assertThat(OptionProperties.find("detsim.natives")).isEqualTo("com.example.");
        } finally {
            System.clearProperty("DETSIM.Natives");
        }
        assertThat(OptionProperties.find("detsim.natives")).isNull();
    }

    @Test
    void aVariableIsFoundInAnySpelling() {
        assertThat(AgentOptions.parse(null, Map.of("detsim_agent_points", "off")).points()).isFalse();
    }
}
