package dev.detsim.core.vm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is known of agents if the VM's library has no symbols. */
class DebuggerTest {
    @ParameterizedTest
    @ValueSource(strings = {"-agentlib:jdwp=transport=dt_socket,server=y", "-agentpath:/opt/profiler/libagent.so",
        "-Xrunjdwp"})
    void anAgentInCMayFollowVirtualThreads(String option) {
        assertThat(Debugger.came("-Xmx2g", option)).isTrue();
    }

    @Test
    void aJvmWithoutOptionsHasNone() {
        assertThat(Debugger.came((String[]) null)).isFalse();
    }

    @Test
    void anAgentInJavaDoesNot() {
        assertThat(Debugger.came("-Xmx2g", "-javaagent:detsim-agent.jar")).isFalse();
    }
}
