package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.UncaughtError;
import dev.detsim.runner.sweep.LeakedThreadsError;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

class FailureCategoryTest {
    @Test
    void classDecidesTheCategory() {
        assertThat(FailureCategory.of(new DeadlockError(""))).isEqualTo(FailureCategory.DEADLOCK);
        assertThat(FailureCategory.of(new LeakedThreadsError("", List.of()))).isEqualTo(FailureCategory.THREAD);
        assertThat(FailureCategory.of(new AssertionError(new DeadlockError("").toString())))
                .isEqualTo(FailureCategory.ASSERTION);
        assertThat(FailureCategory.of(new IllegalStateException("AssertionError"))).hasToString("exception");
    }

    @Test
    void mostSpecificCauseWins() {
        assertThat(FailureCategory.of(new ExecutionException(new TimeoutException())))
                .isEqualTo(FailureCategory.TIMEOUT);
        assertThat(FailureCategory.of(new UncaughtError("test", "worker", new AssertionError())))
                .isEqualTo(FailureCategory.THREAD);
    }

    @Test
    void junitTimeoutIsATimeout() {
        assertThat(FailureCategory.of(new AssertionFailedError("execution exceeded timeout of 10 ms by 3 ms")))
                .isEqualTo(FailureCategory.TIMEOUT);
    }
}
