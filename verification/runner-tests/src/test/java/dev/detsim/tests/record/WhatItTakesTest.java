package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.sharing.SharesJvms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A report names the faults and hold-ups without which the seed would not fail. */
@Tag("slow")
@SharesJvms
class WhatItTakesTest {
    @Test
    void namesTheOneFaultThatMatters() {
        var report = EngineTestKit.engine("detsim").selectors(selectClass(ForgetfulServer.class)).execute().testEvents()
                .failed().stream().map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().toString()).findFirst().orElseThrow();
        assertThat(report)
                .containsPattern("\nMinimal trigger: 1 fault \\(shrunk from [\\d,]+ faults and delays\\)"
                        + "\n  ((at|after) .*: )?server (is killed|has a power failure), and restarts ")
                .contains("\nTimeline of the minimal run ");
    }
}
