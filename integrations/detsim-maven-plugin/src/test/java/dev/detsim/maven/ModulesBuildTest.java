package dev.detsim.maven;

import static dev.detsim.maven.MavenBuilds.GOAL;
import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plugin simulates a build with several modules, finds its bug and replays it. This class is in CI's gate. */
@Tag("slow")
class ModulesBuildTest {
    @Test
    void eachModuleRunsAsItsBuildSays(@TempDir Path folder) throws IOException, InterruptedException {
        var builds = MavenBuilds.in(folder).withC1();
        var shop = builds.project("shop");
        var printed = builds.maven(shop, GOAL + "test", "-Ddetsim.seeds=50", "-DargLine=-Dx=1", "--fail-at-end");
        assertThat(printed).contains("Byte Buddy 1.15.4 to 1.17.8, JaCoCo 0.8.12 to 0.8.14")
                .doesNotContainPattern("Upgraded .*JUnit");
        assertThat(Stream.of("GreetingTest", "OldTest", "NewTest", "MockTest", "ReceiptTest")).allSatisfy(
                test -> assertThat(printed).containsPattern(
                        "detsim: " + test + ": (ran 50 of 50 seeds .* 0 failed|complete after seed 0)"));
        assertThat(printed).doesNotContain("NightlyTest").doesNotContain("Error while instrumenting")
                .doesNotContain("overwritten").containsPattern("AllTest").contains("StockTest: seed ")
                .contains("BUILD FAILURE").containsPattern("stock\\W+shop.StockTest.eachSaleCounts +\\d+ of 50 seeds");
        assertThat(shop.resolve("mocks/target/jacoco.exec")).isNotEmptyFile();
        assertThat(builds.reproduce(shop, printed))
                .contains("hash " + found("Replay: .*trace hash (\\w+)", printed)).contains("BUILD FAILURE");
    }

    @Test
    void aBuildThatIsStoppedPrintsItsTableSoFar(@TempDir Path folder) throws IOException, InterruptedException {
        var builds = MavenBuilds.in(folder).withC1();

        assertThat(builds.stoppedAt("StockTest: .* of 100,000,000 seeds, .* seeds/s", builds.project("shop"), "-pl",
                "stock",
                GOAL + "test", "-Ddetsim.seeds=100000000", "-Ddetsim.daemon=off"))
                .containsSubsequence("1 failed so far; the run has not finished", "StockTest.eachSaleCounts");
    }
}
