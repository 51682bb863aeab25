package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Corpus plans of plain JUnit tests that were saved under other options than those of the sweep. */
@SharesJvms
class StrictPlanTest {
    @TempDir
    private Path corpus;

    static class LosesAnException {
        @Test
        void passesOnAPlainJvm() throws InterruptedException {
            Thread.ofPlatform().start(() -> {
                throw new IllegalStateException("lost");
            }).join();
        }
    }

    private Run sweep(boolean isStrict) {
        return Run.of(Map.of("detsim.all", "true", "detsim.strict", String.valueOf(isStrict), "detsim.seeds", "1",
                "detsim.explain", "0", "detsim.races", "off", "detsim.corpus", corpus.toString()),
                List.of(selectClass(LosesAnException.class)));
    }

    @Test
    void aStrictPlanFailsInASweepThatIsNotStrict() {
        assertThat(sweep(false).failures()).as("without the plan").isEmpty();
        assertThat(sweep(true).failures()).isNotEmpty();

        assertThat(sweep(false).failures()).isNotEmpty();
    }

    @Tag("slow")
    @Test
    void aPlanOfASingleMethodRunsWithTheWholeClass() throws IOException {
        Path plan = Files.writeString(corpus.resolve("method.txt"),
                "format 2\ntest " + LosesAnException.class.getName() + ".passesOnAPlainJvm\n");

        assertThat(Run.printed(() -> sweep(false))).contains("the plan " + plan + " passes",
                "ran 1 plan from the corpus");
    }
}
