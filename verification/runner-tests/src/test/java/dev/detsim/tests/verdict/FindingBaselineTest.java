package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which findings of a search by call site a baseline entry excuses. */
@Tag("slow")
class FindingBaselineTest {
    @TempDir
    Path home;

    private Build search(String program) throws ClassNotFoundException {
        return Build.of(home, Class.forName("dev.detsim.tests.exhaustive.FindingPrograms"), program)
                .with("races=off", "explain=0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"losesDataWhileItsServerIsDown", "hasFourBugs"})
    void findingsThatFailDifferentlyNeedAnEntryEach(String program) throws Exception {
        var build = search(program);
        var entries = build.withBaseline(List.of()).run().expectStatus(1).newEntries();
        assertThat(entries).hasSizeGreaterThan(1);
        for (String missing : entries) {
            var others = entries.stream().filter(entry -> !entry.equals(missing)).toList();
            assertThat(build.withBaseline(others).run().expectStatus(1).newEntries()).containsExactly(missing);
        }
        build.withBaseline(entries).run().expectStatus(0);
    }

    /** This is a limit, which "What a baseline can hide" in the manual states. */
    @ParameterizedTest
    @ValueSource(strings = {"hasTwoBugsThatThrowInOneHelper", "hasTwoSilentBugs", "logsTwoBugsInTheSameWords"})
    void findingsThatFailInTheSameWayShareAnEntry(String program) throws Exception {
        var build = search(program);
        var before = build.withBaseline(List.of()).run().expectStatus(1);
        assertThat(before.console()).contains("2 findings, the worst first:");
        assertThat(before.newEntries()).hasSize(1);
        build.withBaseline(before.newEntries()).run().expectStatus(0);
    }
}
