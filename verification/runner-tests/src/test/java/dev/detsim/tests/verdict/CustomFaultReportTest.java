package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A custom fault is shrunk, reported and kept like any other. */
@Tag("slow")
@SharesJvms
class CustomFaultReportTest {
    @TempDir
    Path home;

    @Test
    void shrinkingKeepsOnlyTheFaultsThatTheFailureNeeds() throws Exception {
        Path plan = home.resolve("plan.txt");
        assertThat(build("needsTwoFaults").with("explain=1m", "planTo=" + plan).run().expectStatus(1).console())
                .contains("Minimal trigger: 2 faults", "custom fault snapshot begins")
                .containsPattern("custom fault snapshot on n\\d");
        assertThat(Files.readString(plan)).containsOnlyOnce("\nfault kill ").containsOnlyOnce("\nfault custom ")
                .contains("\nfault custom snapshot n");
        build("needsTwoFaults").with("plan=" + plan).run().expectStatus(1);
    }

    @Test
    void anActionThatNeverReturnsFailsTheSweep() throws Exception {
        assertThat(build("alwaysThrows").run().expectStatus(1).console()).containsPattern(
                "never returned: \\[custom snapshot], injected \\d+ times, has thrown \\[java.io.IOException]");
    }

    private Build build(String test) {
        return Build.of(home, CustomFaultSamples.class, test);
    }
}
