package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.OneFindingTest.build;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Tests that share their bugs fail a build in any order, and beside any other test. The baseline knows a notice and one overload's leak. */
class MoreTestsPropertyTest {
    /** The first test of each list is left out of the smaller build. */
    @Provide
    Arbitrary<List<String>> selections() {
        return Arbitraries.shuffle("crashesLater", "crashesAtOnce", "savesText", "savesANumber", "savesBoth")
                .flatMap(all -> Arbitraries.integers().between(2, 3).map(size -> all.subList(0, size)));
    }

    @Tag("slow")
    @Property(tries = 12, seed = "131", shrinking = ShrinkingMode.OFF)
    void anotherTestOrAnotherOrderNeverTurnsAFailingBuildIntoAPassingOne(@ForAll("selections") List<String> tests,
            @ForAll boolean noticesFail) throws Exception {
        Path own = Files.createTempDirectory(Files.createDirectories(Path.of("target", "builds")), "order");
        String symptoms = noticesFail ? "symptoms=fail" : "symptoms=notice";
        var entries = build(own, "crashesLater", "savesText").with("symptoms=fail").withBaseline(List.of()).run()
                .newEntries();
        var statuses = new ArrayList<Integer>();
        for (var selection : List.of(tests.subList(1, tests.size()), tests, tests.reversed())) {
            statuses.add(build(own, selection.toArray(String[]::new)).with(symptoms).withBaseline(entries).runEdited()
                    .status());
        }
        assertThat(statuses).isSorted();
        assertThat(statuses.get(1)).isEqualTo(statuses.get(2))
                .isEqualTo(Set.of("crashesLater", "savesText").containsAll(tests) ? 0 : 1);
    }
}
