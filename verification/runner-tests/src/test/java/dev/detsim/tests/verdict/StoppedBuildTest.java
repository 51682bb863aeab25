package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.api.Detsim;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.output.table.RowsFile;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A build can be stopped at any moment, and the Maven plugin then prints the rows that the test JVM has saved last. */
@Tag("slow")
@SharesJvms
class StoppedBuildTest {
    private static final String HOME = "verdict.home";
    private static final String COPY = "rows.txt";

    @Test
    void theRowsHaveTheSeedsSoFarAndAFailureThatIsStillBeingExamined(@TempDir Path home) throws Exception {
        System.setProperty(HOME, home.toString());
        try {
            Build.of(home, FailsInSeedThree.class).with("all=true", "parallel=1").run().expect("test", FAILED);
        } finally {
            System.clearProperty(HOME);
        }

        var rows = Files.readAllLines(home.resolve(COPY)).stream().map(SummaryRow::parse).toList();
        assertThat(String.join("\n", new ClosingTable(rows).lines())).containsSubsequence(
                "1 failed so far; the run has not finished", "FailsInSeedThree.test", "seed 3, still being examined",
                "3 of 10 seeds so far");
    }

    /** Copies the saved rows in the second run of its failing seed, which is a control run of the triage. */
    static class FailsInSeedThree {
        @Test
        void test() throws Exception {
            if (Triggers.seed() == 3) {
                String home = System.getProperty(HOME);
                Detsim.escape("copies the rows", () -> copyRows(Path.of(home)));
                throw new AssertionError("the bug");
            }
        }

        private static Path copyRows(Path home) throws IOException {
            Path mark = home.resolve("has-run");
            Path copy = home.resolve(COPY);
            if (Files.notExists(mark) || Files.exists(copy)) {
                return Files.writeString(mark, "");
            }
            try (var files = Files.walk(home)) {
                Path table = files.filter(file -> file.endsWith("table")).findFirst().orElseThrow();
                return Files.write(copy, RowsFile.load(table).stream().map(SummaryRow::line).toList());
            }
        }
    }
}
