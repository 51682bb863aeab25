package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.launch.BuildStart;
import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test whose runs look alike gets less of a short budget and no race detector. Neither may hide a bug. */
@Tag("slow")
@SharesJvms
class LookAlikeRunsTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"randomValue", "date", "hashOrder", "delay", "rareRace"})
    void aRareFailureIsFoundWhileTimeIsLeft(String test) throws Exception {
        // Most seeds start at the time of the build, and a few in the months after it.
        System.setProperty("verdict.latest",
                Long.toString(BuildStart.current().time().plus(Duration.ofDays(1)).toEpochMilli()));
        try {
            var result = new Build(home, plain(test).tests(),
                    List.of("all=true", "explain=0", "budget=1000h", "seeds=100", "races=off"))
                    .run().expect(test, FAILED);
            assertThat(result.failures(test).size()).as("failing seeds").isLessThan(50);
            assertThat(result.section("Seeds within detsim.budget:")).singleElement().asString()
                    .contains(result.check(test, "seeds").text("runs") + " of 100 seeds");
        } finally {
            System.clearProperty("verdict.latest");
        }
    }

    @Test
    void aFailureWithoutTimeForItsAnalysisStillFailsAndSaysSo() throws Exception {
        var all = plain("randomValue").with("seeds=100").run();
        String seed = all.failures("randomValue").getFirst().text("seed");

        var result = plain("randomValue").with("base=" + seed, "budget=1ms", "explain=5m").run().expect("randomValue",
                FAILED);

        assertThat(result.section(BuildResult.FAILURES)).singleElement().asString()
                .contains("not classified: detsim.budget");
        assertThat(result.console()).contains("reproduce:").doesNotContain("shrinking seed", "verified in a fresh JVM");
    }

    @Test
    void theRaceDetectorRunsOnlyIfSomeSeedHasASecondThread() throws Exception {
        String test = "dataRaceInTheSecondSeed";
        var build = plain(test).with("races=notice", "seeds=20");

        assertThat(build.run().expect(test, PASSED).section("Data races:")).singleElement().asString()
                .contains("unguarded");
        assertThat(build.with("base=2").run().check(test, "races").text("runs")).isEqualTo("0");
    }

    @Test
    void aFlakyTestSearchWarnsAboutRealServers() throws Exception {
        assertThat(plain("usesARealServer").with("hunt=1ms").run().console())
                .containsOnlyOnce("warning: its files are real");
    }

    private Build plain(String test) {
        return Build.of(home, LookAlikeSamples.class, test).with("all=true");
    }
}
