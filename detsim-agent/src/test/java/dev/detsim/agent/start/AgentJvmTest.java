package dev.detsim.agent.start;

import static dev.detsim.agent.start.AgentJvms.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent's jar in JVMs of their own. */
@Tag("slow")
class AgentJvmTest {
    private static final String HELLO = "hello true [5, 4, 3, 2, 1]\n";

    /** Holds the cache of a first start, which the others use. */
    @TempDir
    static Path first;

    @BeforeAll
    static void startOnce() throws Exception {
        assertEnds(AgentJvms.jvm(Hello.class, "cache=" + first).run(), 0, HELLO);
    }

    @Test
    void withoutASimulationNothingIsPrinted() throws Exception {
        assertEnds(hello("cache=" + first), 0, HELLO);
    }

    @Test
    void whereNothingCanBeSimulatedItWaits() throws Exception {
        assertEnds(AgentJvms.waitingJvm(Wake.class, "cache=" + first).run(), 0,
                "waits true, woken true, waits false, woken false\n");
    }

    @Test
    void whatItIsToldIsLookedAtBeforeItWaits() throws Exception {
        assertThat(AgentJvms.waitingJvm(Hello.class, "statics=maybe").run().output())
                .startsWith("detsim: agent argument [statics=maybe]");
    }

    @Test
    void anUnknownArgumentStopsTheRun() throws Exception {
        ProcessResult outcome = hello("cashe=x");
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output())
                .isEqualTo("detsim: agent argument [cashe=x] is unknown; expected [cache=directory],"
                        + " [statics=on], [statics=off], [points=on], [points=off] or [debug], separated by commas,"
                        + " as in -javaagent:detsim-agent.jar=cache=/tmp/c,debug\n");
    }

    @Test
    void everyRewrittenClassOfJavaBaseVerifies() throws Exception {
        assertEnds(AgentJvms.jvm(LinkAll.class, "cache=" + first)
                .options("-XX:+UnlockDiagnosticVMOptions", "-XX:+BytecodeVerificationLocal").run(), 0,
                "linked all of java.base, 0 failed\n");
    }

    @Test
    void aClassThatCannotBeRewrittenIsToldAndKept() throws Exception {
        ProcessResult outcome = AgentJvms.jvm(BrokenClass.class, "cache=" + first).run();
        String failure = "class [app/Broken] cannot be rewritten: java.lang.IllegalArgumentException: constant pool tag"
                + " [99] is unknown";
        assertThat(outcome.output()).isEqualTo("detsim: " + failure + "\nkept: " + failure + "\n");
    }

    @Test
    void theAgentMayComeIntoARunningJvm() throws Exception {
        ProcessResult outcome = AgentJvms.plainJvm(Attach.class, AgentJvms.JAR.toString(), "cache=" + first)
                .options("-Djdk.attach.allowAttachSelf=true", "-XX:+EnableDynamicAgentLoading").run();
        assertThat(outcome.output()).isEqualTo("before 42\nafter 42, failure null\n");
        assertThat(outcome.status()).isZero();
    }

    private ProcessResult hello(String arguments) throws IOException, InterruptedException {
        return AgentJvms.jvm(Hello.class, arguments).run();
    }
}
