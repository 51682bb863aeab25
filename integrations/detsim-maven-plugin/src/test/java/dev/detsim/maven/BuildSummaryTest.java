package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.junit.jupiter.api.Test;

class BuildSummaryTest {
    private static final List<SummaryRow> ONE_TEST = List.of(new SummaryRow(Section.SIMULATED, "", 1, ""));

    @Test
    void aFailureFailsTheBuildAfterTheLastModule() {
        var summary = new BuildSummary(2);
        summary.addFailure("orders", new MojoFailureException("There are test failures."));
        assertThat(summary.endModule()).isFalse();
        assertThat(summary.endModule()).isTrue();
        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), Optional.empty(), false))
                .hasMessage("orders: There are test failures.");
    }

    @Test
    void oneSimulatedTestInAnyModuleIsEnough() {
        var summary = new BuildSummary(2);
        summary.addRows("orders", ONE_TEST, false);
        summary.addRows("orders", List.of(new SummaryRow(Section.UNSIMULATED, "DbTest", 3, "a reason")), false);
        assertThatCode(() -> summary.close(new SystemStreamLog(), Optional.empty(), true)).doesNotThrowAnyException();
    }

    @Test
    void anExecutionThatIsLeftOutFailsTheBuildUnlessThatIsAllowed() {
        var summary = new BuildSummary(2);
        summary.addRows("orders", ONE_TEST, false);
        summary.addOmission("orders", "its suite file is in YAML");

        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), Optional.empty(), true)).hasMessageContainingAll(
                "[orders]",
                "detsim.allowUnsimulated");
        assertThatCode(() -> summary.close(new SystemStreamLog(), Optional.empty(), false)).doesNotThrowAnyException();
    }

    @Test
    void aBuildWithoutASimulatedTestFailsUnlessThatIsAllowed() {
        var summary = new BuildSummary(1);
        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), Optional.empty(), true)).hasMessageContainingAll(
                "No test was simulated",
                "detsim.allowUnsimulated");
        assertThatCode(() -> summary.close(new SystemStreamLog(), Optional.empty(), false)).doesNotThrowAnyException();
    }

    @Test
    void aBuildWhoseOnlyTestAnUpgradeBreaksPasses() {
        var summary = new BuildSummary(1);
        summary.addRows("orders", List.of(new SummaryRow(Section.UNSIMULATED, SummaryRow.UPGRADE, "TimeTest", 1, "")),
                false);
        assertThatCode(() -> summary.close(new SystemStreamLog(), Optional.empty(), true)).doesNotThrowAnyException();
    }

    @Test
    void aFailureInTheTableFailsTheBuildUnlessItsOwnExecutionIgnoresFailures() {
        var summary = new BuildSummary(2);
        summary.addRows("orders", List.of(new SummaryRow(Section.FAILED, "a", "OldTest.pays", 1, "")), true);
        assertThatCode(() -> summary.close(new SystemStreamLog(), Optional.empty(), false)).doesNotThrowAnyException();

        summary.addRows("orders", List.of(new SummaryRow(Section.FAILED, "a", "NewTest.pays", 1, "")), false);
        assertThatThrownBy(() -> summary.close(new SystemStreamLog(), Optional.empty(), false))
                .isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("[NewTest.pays]");
    }
}
