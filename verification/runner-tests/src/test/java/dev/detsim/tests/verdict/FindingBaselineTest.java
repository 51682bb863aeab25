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
    @ValueSource(strings = {"losesDataWhileItsServerIsDown", "hasFourBugs", "hasTwoBugsThatThrowInOneHelper",
        "hasTwoSilentBugs", "logsTwoBugsInTheSameWords"})
    void twoFindingsNeverShareAnEntry(String program) throws Exception {
        var build = search(program);
        var entries = build.withBaseline(List.of()).run().expectStatus(1).newEntries();
        assertThat(entries).hasSizeGreaterThan(1);
        for (String missing : entries) {
            var others = entries.stream().filter(entry -> !entry.equals(missing)).toList();
            assertThat(build.withBaseline(others).run().expectStatus(1).newEntries()).containsExactly(missing);
        }
        build.withBaseline(entries).run().expectStatus(0);
    }
}
