package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command in a report keeps the shrunk plan, and the next build runs it without any option. */
@Tag("slow")
class KeptFailureTest {
    @TempDir
    Path home;

    @Test
    void oneCommandKeepsAFailure() throws Exception {
        var build = Build.of(home, ExplainedSamples.Simulations.class, "race");
        var report = build.with("explain=5m").runIn(home).expect("race", FAILED);
        String keep = report.console().lines().filter(line -> line.startsWith("Keep as a regression test: "))
                .findFirst().orElseThrow();
        assertThat(keep).endsWith(": " + report.failures("race").getFirst().text("keep"));
        assertThat(home.resolve("src")).doesNotExist();

        assertThat(new ProcessBuilder("sh", "-c", keep.substring(keep.indexOf(": ") + 2)).start().waitFor()).isZero();

        try (var plans = Files.list(home.resolve("src/test/resources/detsim-corpus"))) {
            assertThat(plans.toList()).singleElement().satisfies(plan -> assertThat(plan).content()
                    .endsWith(report.failures("race").getFirst().object("takes").text("plan")));
        }
        var later = build.with("seeds=2", "base=1000000").runIn(home).expect("race", FAILED);
        assertThat(later.check("race", "corpus").text("status")).isEqualTo("found a failure");
        assertThat(later.console()).doesNotContain("Keep as", "saved the plan");

        var budgeted = build.with("budget=1m").runIn(home).expect("race", FAILED);
        assertThat(budgeted.check("race", "corpus").text("status")).isEqualTo("found a failure");
        assertThat(build.with("corpus=other").runIn(home).console())
                .contains("detsim-corpus do not run, because detsim.corpus is [");
    }
}
