package dev.detsim.tests.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A JVM that was started without the agent attaches it by itself; where it may not, it says what to do. */
class MissingAgentTest {
    @Tag("slow")
    @Test
    void agentIsAttached() throws Exception {
        assertThat(run("-XX:+EnableDynamicAgentLoading"))
                .contains("detsim: this JVM was started without -javaagent, attaching detsim-agent")
                .containsPattern("ran, \\d+ steps")
                .containsPattern("early: true, points on,late-[0-9a-f]+");
    }

    @Test
    void agentCannotBeAttached() throws Exception {
        assertThat(run("-XX:+DisableAttachMechanism"))
                .contains("the detsim agent is not running in this JVM, and it cannot be"
                        + " attached to this JVM (")
                .contains("): start the JVM with -javaagent:<path of detsim-agent.jar>");
    }

    @Tag("slow")
    @Test
    void reflectionMustNotGoPastTheAgent() throws Exception {
        assertThat(run("-Djdk.reflect.useNativeAccessorOnly=true"))
                .contains("[jdk.reflect.useNativeAccessorOnly] is true in this JVM, ")
                .contains("Start the JVM without this property");
    }

    @Tag("slow")
    @Test
    void monitorsMustNotPinThreads() throws Exception {
        assertThat(run("-XX:LockingMode=1")).contains("this JVM runs with -XX:LockingMode=1, ")
                .contains("Start the JVM without this option");
    }

    private static String run(String option) throws IOException, InterruptedException {
        return String.join("\n", AnotherJvm.run(List.of(option), WithoutAgent.class, List.of()).succeeded());
    }
}
