package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.option.Settings;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ten failures of plain tests are classified after the time is spent. Each takes 8 s, if it gets any time. */
class ExplanationTimeTest {
    private static final int FAILURES = 10;

    private static ExplanationTime spent(boolean isSet) {
        var total = Duration.ofMinutes(5);
        var time = new ExplanationTime(
                new Settings.Execution(OptionalInt.empty(), OptionalInt.empty(), Duration.ofSeconds(10), total,
                        isSet, 0, Optional.empty(), Optional.empty(), false));
        time.charge(Stage.SHRINKING, total.toNanos());
        return time;
    }

    private static int served(ExplanationTime time, Stage stage, boolean isPlainTest) {
        int served = 0;
        for (; served < FAILURES && !time.endOf(stage, isPlainTest).isOver(); served++) {
            time.charge(stage, Duration.ofSeconds(8).toNanos());
        }
        return served;
    }

    @ParameterizedTest
    @EnumSource(names = {"CLASSIFICATION", "GROUPING"})
    void allFailuresTogetherExceedTheLimitOfTheUserOnce(Stage stage) {
        assertThat(served(spent(true), stage, true)).isEqualTo(3);
        assertThat(served(spent(true), stage, false)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"CLASSIFICATION", "GROUPING"})
    void byDefaultEachFailureGetsTime(Stage stage) {
        assertThat(served(spent(false), stage, true)).isEqualTo(FAILURES);
    }

    @ParameterizedTest
    @EnumSource(names = {"INPUT", "REPLAY", "SHRINKING", "CAUSE", "DETAILS"})
    void noOtherStageExceedsTheLimitOfTheUser(Stage stage) {
        assertThat(served(spent(true), stage, true)).isZero();
    }
}
