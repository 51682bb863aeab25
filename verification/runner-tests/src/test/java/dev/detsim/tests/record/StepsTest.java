package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.docs.Shown;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A failure as steps in plain words. */
@Tag("slow")
@SharesJvms
class StepsTest {
    @TempDir
    private Path directory;

    private String steps(String test) throws IOException {
        var file = directory.resolve("steps.md");
        EngineTestKit.engine("detsim").selectors(selectClass(test))
                .configurationParameters(Map.of("detsim.stepsTo", file.toString())).execute();
        return Files.readString(file);
    }

    @Test
    void theStepsOfTheDocumentAreThoseOfItsTest() throws IOException {
        assertThat(Shown.withoutNumbers(Repository.text("docs/guides/fix-a-bug.md")))
                .contains(Shown.withoutNumbers(steps("dev.detsim.tests.readme.LostUpdate").strip()));
    }

    /** Whoever reads them has to know who was killed, and when. */
    @Test
    void faultsAreStepsAmongThoseOfThreads() throws IOException {
        assertThat(steps(PlanOfAFailureTest.Fragile.class.getName())).containsSubsequence("`n` is killed",
                "The test fails at `PlanOfAFailureTest$Fragile.isUp`");
    }
}
