package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.Simulator;
import dev.detsim.runner.common.WholeFile;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.output.TestReport;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Writes detsim's own files to a simulated disk that is too small for them. */
class FullDiskTest {
    private static final int QUOTA = 64 * 1024;
    private static final String TOO_LONG = "x".repeat(2 * QUOTA);
    private static final String FULL = "Disk quota exceeded";

    @Test
    void aPlainWriteLosesTheOldContent() {
        onSmallDisk(() -> {
            Path file = Files.writeString(Path.of("seed.plan"), "old");
            assertThatIOException().isThrownBy(() -> Files.writeString(file, TOO_LONG)).withMessageContaining(FULL);
            assertThat(Files.readString(file)).doesNotContain("old");
        });
    }

    @Test
    void aWholeFileKeepsItsContentAndLeavesNoPart() {
        onSmallDisk(() -> {
            Path plans = Files.createDirectory(Path.of("plans"));
            Path file = WholeFile.write(plans.resolve("old.plan"), "old");
            for (Path target : List.of(file, plans.resolve("new.plan"))) {
                assertThatIOException().isThrownBy(() -> WholeFile.write(target, TOO_LONG)).withMessageContaining(FULL);
            }
            assertThat(Files.readString(file)).isEqualTo("old");
            try (var files = Files.list(plans)) {
                assertThat(files).containsExactly(file);
            }
            assertThat(Files.readString(WholeFile.write(file, "new"))).isEqualTo("new");
        });
    }

    @Test
    void aJsonReportKeepsItsEarlierEntries() {
        onSmallDisk(() -> {
            var report = new ReportFile("report.json", Optional.empty());
            report.add(List.of(entry("First", "")));
            assertThatThrownBy(() -> report.add(List.of(entry("Second", TOO_LONG)))).hasMessageContaining("free space");
            assertThat(ReportFile.read(Files.readString(Path.of("report.json")))).map(test -> test.get("test"))
                    .containsExactly("First");
        });
    }

    private static TestReport entry(String test, String fingerprint) {
        return new TestReport(test, test, "", TestReport.Verdict.PASSED, Optional.empty(), Instant.EPOCH,
                BigDecimal.ONE, new TestReport.Seeds(0, Optional.of(1), 1, 0, 1), Map.of(), fingerprint, List.of(),
                List.of(), Optional.empty());
    }

    private static void onSmallDisk(Node.Main work) {
        Simulator.seed(1)
                .run(sim -> sim.node("build").quota(QUOTA).main(() -> Thread.sleep(60_000)).start().call(() -> {
                    work.run();
                    return true;
                }));
    }
}
