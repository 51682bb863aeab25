package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each of these builds passes all of its tests, and must fail because {@code detsim.prove} has checked nothing. */
@SharesJvms
class UncheckedProofTest {
    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # test         | option    | text in the report | its replacement  | message
            passes         | skip=off  | ''                 | ''               | it was not selected
            failsInOneSeed | skip=true | ''                 | ''               | was skipped
            failsInOneSeed | skip=off  | .failsInOneSeed    | .oldName         | its class has no method [oldName]
            failsInOneSeed | skip=off  | SimulationSamples  | OldSamples       | the class path has no class
            failsInOneSeed | skip=off  | "module": "        | "module": "gone/ | has not run
            """)
    void aReportWhoseFailuresDoNotRunVerifiesNothing(String test, String option, String text, String replacement,
            String message) throws Exception {
        Path report = Build.of(home, SimulationSamples.class, "failsInOneSeed").run().expectStatus(1).reportFile();
        Files.writeString(report, Files.readString(report).replace(text, replacement));

        var after = Build.of(home, SimulationSamples.class, test).with(option, "prove=" + report).runEdited();

        assertThat(after.expectStatus(1).console()).contains("detsim.prove has not verified a fix", message);
    }

    @Test
    void aMissingReportIsAnErrorWithoutAnySimulation() throws Exception {
        assertThat(Build.of(home, Object.class).with("prove=" + home.resolve("typo.json")).run().expectStatus(1)
                .console()).contains("typo.json does not exist");
    }

    /** The search of error handling simulates plain tests without {@code detsim.all}. */
    @Test
    void aPlainTestThatIsNoLongerSimulatedIsNamed() throws Exception {
        var build = Build.of(home, PlainSamples.TwoMethods.class, "rare").with("seeds=6");
        Path report = build.with("enumerate=error-handling").run().expectStatus(1).reportFile();

        assertThat(build.with("prove=" + report).run().expectStatus(1).console()).contains("TwoMethods.rare: ",
                "add -Ddetsim.all=true");
        assertThat(build.with("prove=" + report, "all=tag:other").run().expectStatus(1).console())
                .contains("ran without simulation");
        build.with("prove=" + report, "all=true").runEdited().expect("rare", PASSED);
    }

    @Test
    @Tag("slow")
    void oneVerifiedFixDoesNotCoverAnotherSelectedClass() throws Exception {
        var build = Build.of(home,
                List.of(SimulationSamples.class.getName() + "#failsInOneSeed", Rare.class.getName())).with("seeds=10");
        Path report = build.with("all=true").run().expectStatus(1).reportFile();

        assertThat(build.with("prove=" + report).runEdited().expectStatus(1).console()).contains("now pass",
                "Rare.fails: this build does not simulate plain tests");
    }

    static class Rare {
        @Test
        void fails() {
            assertThat(Triggers.seed()).isNotEqualTo(5);
        }
    }
}
