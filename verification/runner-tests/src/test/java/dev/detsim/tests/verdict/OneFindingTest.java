package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A finding hides no worse one: neither in another test, nor through its entry in a baseline. */
@Tag("slow")
class OneFindingTest {
    @TempDir
    Path home;

    static Build build(Path home, String... tests) {
        return Build.of(home, StoreSamples.class, tests).with("main=" + StorePrograms.class.getName());
    }

    @ParameterizedTest
    @CsvSource({"crashesLater, crashesAtOnce", "crashesAtOnce, crashesLater"})
    void aNoticeDoesNotHideAFailureAtItsPlace(String first, String second) throws Exception {
        build(home, first, second).run().expect("crashesAtOnce", Verdict.FAILED);
    }

    @Test
    void theEntryOfANoticeDoesNotExcuseAFailureAtItsPlace() throws Exception {
        var notice = build(home, "crashesLater").with("symptoms=fail");
        var entries = notice.withBaseline(List.of()).run().newEntries();
        notice.withBaseline(entries).run().expectStatus(0);
        build(home, "crashesAtOnce").withBaseline(entries).run().expectStatus(1);
        notice.withBaseline(build(home, "crashesAtOnce").withBaseline(List.of()).run().newEntries()).run()
                .expectStatus(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spins", "loadsAndSpins"})
    void aCaseThatDoesNotEndLeavesItsSearchCutOff(String test) throws Exception {
        var result = build(home, test).run().expect(test, Verdict.PASSED);
        assertThat(result.check(test, "error handling").text("status")).isEqualTo("cut off");
        assertThat(result.section(BuildResult.INCOMPLETE)).anyMatch(row -> row.contains("did not end"));
        assertThat(result.console()).contains("look for an endless loop").doesNotContain("no test passes");
    }

    @Test
    void overloadsAreTwoFindingsWithAnEntryEach() throws Exception {
        var known = build(home, "savesBoth").acceptingFailures();
        known.run().expectStatus(0);
        known.withBaseline(Stream.concat(build(home, "savesBoth").withBaseline(List.of()).run().newEntries().stream(),
                known.runEdited().expectStatus(1).newEntries().stream()).toList()).runEdited().expectStatus(0);
        assertThat(ErrorHandlingTest.findings(build(home, "savesBoth").runEdited())).hasSize(2);
    }

    @Test
    void theEntryOfARaceConditionDoesNotExcuseACounterThatNeverCounts() throws Exception {
        var build = build(home, "countsHits").with("failures=all");
        var entries = build.withBaseline(List.of()).run().newEntries();
        var known = build.withBaseline(entries.stream().map(entry -> entry + "  # SHOP-12").toList());
        assertThat(known.run().expectStatus(0).section(BuildResult.KNOWN)).isNotEmpty()
                .noneMatch(row -> row.contains("outdated"));
        var broken = known.runEdited().expect("countsHits", Verdict.FAILED);
        assertThat(broken.output()).doesNotContain("no longer fail");
        build.withBaseline(broken.newEntries()).runEdited().expectStatus(0);
    }

    @Test
    void aStoredEntryWithoutConditionsStillMatchesAndIsMarkedAsOutdated() throws Exception {
        var build = build(home, "countsHits");
        var entries = build.withBaseline(List.of()).run().newEntries();
        var result = build.withBaseline(entries.stream().map(entry -> entry.replace("-preemption", "")).toList()).run();
        assertThat(result.expectStatus(0).section(BuildResult.KNOWN)).anyMatch(row -> row.endsWith("; outdated"));
        assertThat(result.table()).map(String::strip).containsAll(entries);
    }
}
