package dev.detsim.tests.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.tests.bugs.corners.Corners;
import dev.detsim.tests.bugs.flaky.FlakyTest;
import dev.detsim.tests.bugs.machines.Machines;
import dev.detsim.tests.bugs.sctbench.SctBench;
import dev.detsim.tests.bugs.servers.SmallServer;
import dev.detsim.tests.bugs.textbook.FirstTries;
import dev.detsim.tests.bugs.textbook.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes the tables of {@code docs/contributing/bug-detection.md} into {@code target/bugs.md}. */
@Tag("proof")
class BugTablesTest {
    private final List<String> lines = new ArrayList<>();

    @Test
    void tables() throws IOException {
        for (SctBench bench : SctBench.ALL) {
            row(bench.name(), _ -> bench.program().get().run(), 500, bench.random(), bench.pos(), bench.pct());
        }
        for (Mistake mistake : FirstTries.ALL) {
            row(mistake.name(), _ -> mistake.wrong().run(), 1000);
        }
        for (Mistake mistake : Mistake.ALL) {
            row(mistake.name(), _ -> mistake.wrong().run(), 1000);
        }
        for (Mistake mistake : Corners.ALL) {
            row(mistake.name(), _ -> mistake.wrong().run(), 1000);
        }
        for (Mistake mistake : Machines.ALL) {
            row(mistake.name(), _ -> mistake.wrong().run(), 1000);
        }
        for (SmallServer server : SmallServer.ALL) {
            row(server.name(), server.wrongWorld(), 200);
        }
        for (FlakyTest test : FlakyTest.ALL) {
            row(test.name(), _ -> test.flaky().run(), 1000, test.source());
        }
        assertThat(Files.write(Path.of("target/bugs.md"), lines)).isNotEmptyFile();
    }

    private void row(String name, SimBody program, int seeds, String... others) {
        List<Long> failing = new Hunt(name, program).failing(seeds);
        String first = failing.isEmpty() ? "" : failing.getFirst().toString();
        lines.add("| " + name + " | " + failing.size() + " | " + first + " | " + String.join(" | ", others));
    }
}
