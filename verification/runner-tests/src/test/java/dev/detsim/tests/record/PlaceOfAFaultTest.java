package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A report says where a fault struck that matters, and the plan that is kept names that place and not a time. */
@SharesJvms
class PlaceOfAFaultTest {
    @Tag("slow")
    @Test
    void isInTheReportAndInThePlan(@TempDir Path directory) throws IOException {
        var plan = directory.resolve("plan.txt");
        var report = EngineTestKit.engine("detsim").selectors(selectClass(CarelessStore.class))
                .configurationParameter("detsim.planTo", plan.toString()).execute().testEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow()
                        .toString())
                .findFirst().orElseThrow();
        assertThat(report).containsPattern("\n  server is killed, and restarts [\\d.]+ m?s later"
                + "\n    just before (open|write|rename) b.new.* at dev\\.detsim\\S*CarelessStore.save\\(CarelessStore");
        assertThat(Files.readString(plan)).containsPattern("\nfault kill server before (open|write|rename) \\d+ in "
                + "dev\\.detsim\\.tests\\.record\\.CarelessStore\\.save for ").doesNotContain(" effect ");
    }
}
