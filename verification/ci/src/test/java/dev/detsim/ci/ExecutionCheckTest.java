package dev.detsim.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case plans the slice {@code first}, which has one slow method. */
class ExecutionCheckTest {
    private static final String SLOW = "target/ci/slow";

    private SampleRepository repository;

    @BeforeEach
    void plan(@TempDir Path root) {
        repository = new SampleRepository(root);
        repository.ci("plan", "first");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"fast | #slow] has no result", "slower | #slow] has no result",
        "slow<skipped message=\"gradle is not on the PATH\"/> | #slow] was skipped: gradle is not on the PATH",
        "slow(String)[1];slow(String)[2]<skipped/> | #slow(String)[2]] was skipped",
        "<skipped>no server</skipped> | #] was skipped: no server", "slow<failure/> | #slow] has failed",
        "slow<error/> | #slow] has failed"})
    void aSelectedTestMustPass(String cases, String message) {
        repository.report(SLOW, "a", "MixedTest", 1, cases.split(";", -1));

        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContaining("[a:p.MixedTest" + message);
    }

    @Test
    void aClassWithTheSameNameInAnotherModuleDoesNotCount() {
        repository.report(SLOW, "b", "MixedTest", 1, "slow");

        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContaining("#slow] has no result");
    }

    @Test
    void theFastTestsAreCheckedToo() {
        assertThatThrownBy(() -> repository.ci("check-fast")).hasMessageContaining("#fast] has no result")
                .hasMessageNotContaining("#slow");

        repository.report("target/ci/fast", "a", "MixedTest", 1, "fast");
        assertThat(repository.ci("check-fast")).contains("1 in all");
    }

    @Test
    void anAllowedSkipExcusesNoOtherTestAndNoFailure() {
        repository.write(".ci/skips", "MixedTest slow # the reason");
        repository.report(SLOW, "a", "MixedTest", 1, "slow<skipped/>");
        assertThat(repository.ci("check-slow")).contains("1 in all");

        repository.report(SLOW, "a", "MixedTest", 1, "slow<failure/>", "other<skipped/>");
        repository.report(SLOW, "a", "UnMixedTest", 1, "slow<skipped/>");
        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContainingAll("p.MixedTest#slow] has failed",
                "#other] was skipped", "UnMixedTest#slow] was skipped");
    }

    @Test
    void aMethodThatMayBeSkippedStillNeedsAResult() {
        repository.write(".ci/skips", "MixedTest slow");
        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContaining("#slow] has no result");

        repository.write(".ci/skips", "MixedTest *");
        assertThat(repository.ci("check-slow")).contains("0 in all");
    }

    @Test
    void aTestMustRunInOneOfTwoExecutions() {
        repository.report(SLOW, "a", "MixedTest", 1, "slow(Row)<skipped/>");
        repository.report(SLOW, "a", "MixedTest(second)", 1, "slow(Row)[1]");
        assertThat(repository.ci("check-slow")).contains("2 in all");

        repository.report(SLOW, "a", "MixedTest(second)", 1, "slow(Row)<skipped/>", "slower(Row)[1]");
        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContaining("#slow(Row)] was skipped");

        repository.report(SLOW, "a", "MixedTest", 1, "slow(Row)[2]<skipped/>");
        repository.report(SLOW, "a", "MixedTest(second)", 1, "slow(Row)[1]");
        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContaining("#slow(Row)[2]] was skipped");
    }

    @Test
    void aReportThatWasCutOffFails() {
        repository.write(SLOW + "/a/target/surefire-reports/TEST-p.MixedTest.xml", "<testsuite name='p.MixedTest'");

        assertThatThrownBy(() -> repository.ci("check-slow")).hasMessageContaining("cannot be read");
    }
}
