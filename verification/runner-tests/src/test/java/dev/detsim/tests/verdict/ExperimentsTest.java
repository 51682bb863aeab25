package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Experiments stay with their failure, and end on time. */
@Tag("slow")
@SharesJvms
class ExperimentsTest {
    @TempDir
    Path home;

    private String report(String test, String... options) throws Exception {
        return Build.of(home, ExplainedSamples.Simulations.class, test).with("explain=5m").with(options).run()
                .expect(test, FAILED).console();
    }

    private BuildResult plain(Class<?> type, String... options) throws Exception {
        return Build.of(home, type).with("all=true", "explain=5m").with(options).run();
    }

    @Test
    void shrinkingDoesNotSwitchToAnotherCallerOfTheCheck() throws Exception {
        assertThat(report("anotherBugWhenShrunk")).contains("Minimal trigger: 1 operation\n  operation restock");
    }

    @Test
    void aFailureThatNeedsOnlyItsOwnFaultSaysSo() throws Exception {
        assertThat(report("ownKill"))
                .contains("Minimal trigger: no random fault or delay; the run still has the faults");
    }

    @Test
    void anotherMessageOfTheSameCheckIsAnotherFailureForTheClassification() throws Exception {
        var failures = plain(ExplainedSamples.OneCheck.class, "seeds=30", "failures=all").failures("fails");

        assertThat(failures).filteredOn(failure -> failure.text("headline").contains("sold twice")).first()
                .satisfies(failure -> assertThat(failure.text("report")).contains("Minimal trigger: 1 ",
                        "Classification: needs "));
    }

    @Test
    void eachTestOfASeedHasItsOwnTrigger() throws Exception {
        var both = plain(ExplainedSamples.TwoTriggers.class, "seeds=60").failures("first").stream()
                .map(failure -> Long.parseLong(failure.text("seed"))).filter(seed -> seed % 2 == 1).findFirst()
                .orElseThrow();
        var result = plain(ExplainedSamples.TwoTriggers.class, "seeds=2", "base=" + both);

        assertThat(result.console()).containsOnlyOnce("replaying seed");
        assertThat(result.failures("first").getFirst().text("report")).contains("Minimal trigger: 1 ");
        assertThat(result.failures("second").getFirst().text("report"))
                .contains("Minimal trigger: no injected fault or delay");
    }

    @Test
    void aCandidateThatDoesNotEndIsCutOff() throws Exception {
        assertThat(report("endlessWhenShrunk", "explain=12s", "watchdog=1h", "delays=none"))
                .contains(
                        "Minimal trigger: not found; shrinking ran out of time, and has removed nothing from 1 operation");
    }

    @Test
    void aPlainJvmEndsWithTheBudget() throws Exception {
        var result = plain(ExplainedSamples.HangsOnAPlainJvm.class, "seeds=2", "budget=8s").expect("fails", FAILED);

        assertThat(result.console()).contains("Classification: not classified: detsim.budget leaves too little time");
    }
}
