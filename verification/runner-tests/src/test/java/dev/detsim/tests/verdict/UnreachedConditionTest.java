package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.run.AssertionPlaces;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A {@code Detsim.sometimes} that no run reaches fails the test that it belongs to, and no other. */
class UnreachedConditionTest {
    @TempDir
    Path home;

    /** Keeps the samples' conditions out of the output of later tests. */
    @AfterAll
    static void showTheRest() {
        AssertionPlaces.show(AssertionPlaces.missing());
    }

    @ParameterizedTest
    @CsvSource({"inABranch, in a branch", "inAHelperOfALambda, in a helper", "inAClassThatIsNeverLoaded, in a callback",
        "inASeedSweep, in a sweep"})
    void itFailsItsTest(String test, String condition) throws Exception {
        assertThat(build(test).run().expectStatus(1).console()).containsPattern(
                "Error: \\[sometimes " + condition + "] at UnreachedSamples.java:\\d+ was never true in 50 seeds");
    }

    @Test
    void itFailsAPlainTest() throws Exception {
        assertThat(build("inAPlainTest").with("all=true", "seeds=50").run().expectStatus(1).console())
                .containsPattern("\\[sometimes in a plain test] at \\S+ was never true");
    }

    @Test
    void theTeardownBelongsToTheTest() throws Exception {
        Build.of(home, UnreachedTeardownSample.class).run().expect("inTheTeardown", FAILED);
    }

    @Test
    void itOnlyCausesAWarningInAShortSweep() throws Exception {
        assertThat(build("inABranch").with("seeds=2").run().expectStatus(0).console())
                .contains("never true in this sweep: [sometimes in a branch]");
    }

    @Tag("slow")
    @Test
    void itFailsNoOtherTest() throws Exception {
        assertThat(build("inOneSeed", "withoutACondition", "inALaterInvocation").run().expectStatus(0).console())
                .doesNotContain("never true");
    }

    @Test
    void aSharedOneFailsOnlyIfAllOfItsTestsMissIt() throws Exception {
        build("withoutFaults").run().expectStatus(0);
        build("withFaults").run().expectStatus(0);
        build("withoutFaults").run().expectStatus(0);
        build("withFaults").runEdited().expect("withFaults", FAILED);
    }

    private Build build(String... tests) {
        return Build.of(home, UnreachedSamples.class, tests);
    }
}
