package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdict on a test with one thread, which fails only if a reply of its container is lost. */
@Tag("slow")
class ContainerFaultVerdictTest {
    @TempDir
    Path home;

    @Test
    void lostReplyIsClassifiedAsAFault() throws Exception {
        assertThat(run("-Ddetsim.enumerate=faults", "-Ddetsim.failures=1")).contains("needs an injected fault")
                .doesNotContain("needs only a thread switch");
    }

    @Test
    void theSearchByCallSiteLosesTheReplyToEachRequest() throws Exception {
        assertThat(run("-Ddetsim.enumerate=call-sites", "-Ddetsim.failures=all", "-Ddetsim.explain=0"))
                .contains("FAILED takesOneItem()", "single ECONNRESET in the reply to a request from")
                .containsPattern("(?m)^ +\\d+ with single ECONNRESET in the reply to a request from");
    }

    @Test
    void proveFailsOnUnchangedCode() throws Exception {
        assertThat(run("-Ddetsim.enumerate=faults", "-Ddetsim.failures=1", "-Ddetsim.explain=0",
                "-Ddetsim.report=before.json")).contains("FAILED takesOneItem()");
        assertThat(run("-Ddetsim.prove=before.json", "-Ddetsim.explain=0")).contains("FAILED takesOneItem()",
                "but was: \"3\"");
    }

    private String run(String... options) throws Exception {
        return ContainerJvm.run(home, List.of(options), ContainerSamples.Retried.class).output();
    }
}
