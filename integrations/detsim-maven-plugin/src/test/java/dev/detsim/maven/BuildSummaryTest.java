package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.summary.SummaryRow.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildSummaryTest {
    private static final List<SummaryRow> ONE_TEST = List.of(new SummaryRow(Section.SIMULATED, "", 1, ""));

    @Test
    void aFailureFailsTheBuildAfterTheLastModule(@TempDir Path directory) {
        var summary = new BuildSummary(directory, 2);
        summary.addFailure("orders", new MojoFailureException("There are test failures."));
        assertThat(summary.endModule()).isFalse();
        assertThat(summary.endModule()).isTrue();
        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), false))
                .hasMessage("orders: There are test failures.");
    }

    @Test
    void oneSimulatedTestInAnyModuleIsEnough(@TempDir Path directory) throws IOException {
        var summary = new BuildSummary(directory, 2);
        SummaryRow.save(ONE_TEST, summary.directory(false));
        SummaryRow.save(List.of(new SummaryRow(Section.UNSIMULATED, "DbTest", 3, "a reason")),
                summary.directory(false));
        assertThatCode(() -> summary.close(new SystemStreamLog(), true)).doesNotThrowAnyException();
    }

    @Test
    void theTestsOfAnEarlierBuildDoNotCount(@TempDir Path directory) throws IOException {
        SummaryRow.save(ONE_TEST, new BuildSummary(directory, 1).directory(false));
        var summary = new BuildSummary(directory, 1);
        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), true)).hasMessageContainingAll(
                "No test was simulated",
                "detsim.allowUnsimulated");
        assertThatCode(() -> summary.close(new SystemStreamLog(), false)).doesNotThrowAnyException();
    }

    @Test
    void aFailureInTheTableFailsTheBuildUnlessItsOwnExecutionIgnoresFailures(@TempDir Path directory)
            throws IOException {
        var summary = new BuildSummary(directory, 2);
        SummaryRow.save(List.of(new SummaryRow(Section.FAILED, "a", "OldTest.pays", 1, "")), summary.directory(true));
        assertThatCode(() -> summary.close(new SystemStreamLog(), false)).doesNotThrowAnyException();

        SummaryRow.save(List.of(new SummaryRow(Section.FAILED, "a", "NewTest.pays", 1, "")), summary.directory(false));
        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), false)).isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("[NewTest.pays]");
    }
}
