package dev.detsim.runner.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
    private final AtomicLong seconds = new AtomicLong();
    private final TimeBudget budget = new TimeBudget(Duration.ofSeconds(30), () -> seconds.get() * 1_000_000_000);

    @Test
    void aSweepThatOverrunsTakesNothingFromTheOthers() {
        budget.within(budget.share(3), _ -> seconds.addAndGet(100));
        assertThat(budget.share(2)).hasSeconds(10);
    }

    @Test
    void unusedTimeGoesToLaterSweeps() {
        budget.within(budget.share(3), deadline -> {
            seconds.addAndGet(2);
            assertThat(deadline.remaining()).hasSeconds(8);
        });
        assertThat(budget.share(2)).hasSeconds(14);
    }
}
