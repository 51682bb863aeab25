package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.ABORTED;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.core.run.TrimmedFrames;
import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.jvm.RemoteThrowable;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.MultipleFailuresError;

/** A baseline entry hides no second bug that ends in the same exception as its own. */
class SecondBugTest {
    private static final String MESSAGES = "Messages of known failures";
    private static final String REPLACEMENTS = "The outdated entries";

    @TempDir
    Path home;

    /** The entries come from the first seed alone, and must excuse the same bug in the second. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"blocks, waits in", "polls, retryForever", "deadlocksInAHelper, waits in",
        "waitsForALeakedLock, waits in",
        "collects, the count is wrong",
        "collectsInATask, the count is wrong", "collectsInAssertAll, the count is wrong", "satisfiesAll, expected: 0",
        "assertsAll, expected: <0>", "assertsWithinATimeout, expected: <false>", "listsLikeTestNg, asserts failed",
        "listsWithNumbers, not paid", "losesToo, lost: ",
        "stallsToo, too few operations"})
    void aSecondBugNeedsItsOwnEntry(String test, String symptom) throws Exception {
        var build = build(test).withBaseline(build(test).with("seeds=1").withBaseline(List.of()).run().newEntries());

        assertThat(build.run().expect(test, ABORTED).output()).doesNotContain("outdated", "covers");
        assertThat(build.runEdited().expect(test, FAILED).newEntries()).singleElement().asString().contains(symptom);
    }

    /** Never edit these identifiers, which an earlier build has printed. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"blocks, f348bc7fa93f", "deadlocksInAHelper, abf83d54f0f9", "collectsInATask, 4122b1aa775e",
        "losesToo, 028c92150eb1"})
    void anOlderEntryStillMatchesAndGetsAReplacement(String test, String id) throws Exception {
        var older = build(test).withBaseline(
                List.of(SecondBugSamples.class.getName() + "." + test + " :: java.lang.AssertionError :: id " + id));
        var result = older.run().expect(test, ABORTED);
        var replaced = build(test).withBaseline(result.section(REPLACEMENTS));

        assertThat(result.section(BuildResult.KNOWN)).singleElement().asString().endsWith("2 of 2 seeds; outdated");
        older.runEdited().expect(test, ABORTED);
        replaced.run().expect(test, ABORTED);
        replaced.runEdited().expect(test, FAILED);
    }

    @Test
    void anotherValueIsShownAndAKnownFailureIsNoAssumption() throws Exception {
        var build = build("getsAnotherValue").acceptingFailures();
        var result = build.runEdited().expect("getsAnotherValue", PASSED);

        assertThat(build.run().section(MESSAGES)).isEmpty();
        assertThat(result.section(MESSAGES)).singleElement().asString()
                .endsWith("1 of 4 seeds  expected: <200> but was: <401>");
        assertThat(result.console()).contains("0 failed, 2 had a known failure, 1 ended in a failed assumption");
    }

    @Test
    void aValueInALaterLineOfACauseIsShown() throws Exception {
        assertThat(build("getsAnotherValueInACause").acceptingFailures().runEdited().section(MESSAGES))
                .anyMatch(row -> row.endsWith("no reply; caused by: expected: 200 but was: 401"));
    }

    @Test
    void collectedFailuresTravelToAnotherJvm() throws Exception {
        var failure = new AssertionError("not paid");
        var copy = (Throwable) Codec.decoded(Codec.encoded(new MultipleFailuresError(null, List.of(failure))));

        assertThat(RemoteThrowable.collectedBy(copy)).singleElement().satisfies(collected -> {
            assertThat(collected).hasToString(failure.toString());
            assertThat(collected.getStackTrace()).isEqualTo(failure.getStackTrace());
        });
    }

    @Test
    void trimmedFramesTravelToAnotherJvm() throws Exception {
        var failure = catchThrowable(() -> assertAll(() -> assertEquals(1, 2))).getSuppressed()[0];

        assertThat(TrimmedFrames.of((Throwable) Codec.decoded(Codec.encoded(failure)))).isNotEmpty()
                .isEqualTo(TrimmedFrames.of(failure));
    }

    private Build build(String test) {
        return Build.of(home, SecondBugSamples.class, test);
    }
}
