package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A search by call site reports each bug once, the worst first, and never merges failures that only look alike. */
@Tag("slow")
class FindingListTest {
    private static Outcome search(String program, String... options) {
        return Outcome.of(FindingPrograms.class, program, options);
    }

    private static List<String> findings(Outcome outcome) {
        return outcome.failed().lines().filter(line -> line.matches(" {2}\\d+\\. .*")).toList();
    }

    @Test
    void theSymptomsOfOneCauseAreOneFinding() throws IOException {
        var found = search("hasOneBugWithTwoSymptoms");
        assertThat(findings(found)).singleElement().asString().contains("no recovery",
                "server exits with status 1: java.io.EOFException");
        assertThat(found.failed()).contains("the server is ready", "the log is there", " with the symptom: ")
                .doesNotContain("failed no run");
        assertThat(found.findingsFile()).contains("finding 1, ").doesNotContain("finding 2");
    }

    @Test
    void theErrorsThatOneHandlerLogsAreOneFinding() {
        assertThat(findings(search("hasOneHandlerThatGivesUp"))).singleElement().asString()
                .contains("server logs ERROR the writer stops");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hasTwoBugsThatThrowInOneHelper | EOFException                           | EOFException
            losesDataWhileItsServerIsDown  | lost or inconsistent data              | EOFException
            hasTwoSilentBugs               | after an error at the file file-index, | after an error at the file file-log,
            logsTwoBugsInTheSameWords      | no index                               | no log
            logsEveryError                 | after an error at the file file-index, | after an error at the file file-log,
            detectsTwoLossesInTheSameWords | after an error at the file file-index, | after an error at the file file-log,
            """)
    void twoBugsThatLookAlikeAreTwoFindings(String program, String first, String second) {
        assertThat(findings(search(program))).hasSize(2).anyMatch(line -> line.contains(first))
                .anyMatch(line -> line.contains(second));
    }

    @Test
    void theWorstFindingFailsTheTestAndTheFirstThreeGetAScreen() throws IOException {
        var found = search("hasFourBugs");
        assertThat(String.join("\n", findings(found))).containsSubsequence("1. lost or inconsistent data",
                "2. no recovery", "3. other failure",
                "[the statistics]", "4. other failure", "[the cache]");
        assertThat(found.failure().orElseThrow()).contains("lost: a write is missing");
        assertThat(found.printed()).containsSubsequence("4 findings, the worst first:", "search by call site, ",
                "finding 3, ", "finding 2:\n",
                "finding 3:\n").doesNotContain("finding 4");
        assertThat(found.findingsFile()).containsSubsequence("finding 4, ", "[the cache]", "plan: ");
    }

    @Test
    void theCasesThatKeepTheFaultsOfAFailingSeedShareItsFinding() {
        assertThat(findings(search("failsInItsSeed"))).hasSize(2)
                .anyMatch(line -> line.contains("after random faults, with no known cause"))
                .anyMatch(line -> line.contains("after an error at the file file-index, with no known cause"));
    }

    @Test
    void furtherReportsGoToFilesOnRequest() {
        String line = search("hasFourBugs", "failures", "all").printed().lines()
                .filter(each -> each.contains("finding 4")).findFirst().orElseThrow();
        assertThat(Path.of(line.replaceFirst(".* finding 4 has its report in ", ""))).content().contains("[the cache]",
                "reproduce: ");
    }

    @Test
    void forksAndShardsGiveTheSameFindings(@TempDir Path results) {
        Function<String, Outcome> shard =
                which -> search("logsEveryError", "shards", "2", "shard", which, "results", results.toString());
        shard.apply("0").passed();
        shard.apply("1").passed();
        assertThat(findings(shard.apply("merge"))).hasSize(2)
                .allMatch(line -> line.contains("after an error at the file"));
        assertThat(findings(search("hasFourBugs", "forks", "1"))).map(line -> line.replaceFirst(":.*", ""))
                .isEqualTo(findings(search("hasFourBugs")).stream().map(line -> line.replaceFirst(":.*", "")).toList());
    }

    @Test
    void theStacksOfASerializerAreOnePlace() {
        assertThat(search("serializesBeforeItsBug", "enumerate", "call-sites,limit:3").failed())
                .contains("after an error at the file file-log",
                        "places: 4 seen, 3 tried; call stacks: 9 seen, 3 tried", "left, because of limit:3");
    }
}
