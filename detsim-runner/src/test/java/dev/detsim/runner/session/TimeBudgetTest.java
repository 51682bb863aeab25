package dev.detsim.runner.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.Named;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.run.Variety;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
    private final Subject a = Named.of(TimeBudgetTest.class, "a");
    private final Subject b = Named.of(TimeBudgetTest.class, "b");
    private final AtomicLong seconds = new AtomicLong();
    private final TimeBudget budget = new TimeBudget(Duration.ofSeconds(30), () -> seconds.get() * 1_000_000_000);

    private final class FakeClaim implements TimeBudget.Claim {
        private final long cold;
        private final double neededSeconds;
        private FirstSeeds first = FirstSeeds.NONE;

        FakeClaim(long cold, double neededSeconds) {
            this.cold = cold;
            this.neededSeconds = neededSeconds;
        }

        @Override
        public void runBatch(Deadline deadline) {
            long time = first.batches().isEmpty() ? cold : 0;
            seconds.addAndGet(time);
            first = first.and(List.of(), new SweepResult.Cost(time * 1_000_000_000, 0, Optional.empty()));
        }

        @Override
        public FirstSeeds first() {
            return first;
        }

        @Override
        public Variety variety() {
            return new Variety();
        }

        @Override
        public boolean hasSearches() {
            return false;
        }

        @Override
        public double neededNanos() {
            return neededSeconds * 1e9;
        }
    }

    @Test
    void anOverrunIsTakenFromLaterSweeps() {
        budget.spend(a, 3, _ -> seconds.addAndGet(20));
        budget.spend(b, 2, time -> assertThat(time.deadline().remaining()).hasSeconds(5));
    }

    @Test
    void unusedTimeGoesToLaterSweeps() {
        budget.spend(a, 3, time -> {
            seconds.addAndGet(2);
            assertThat(time.deadline().remaining()).hasSeconds(8);
        });
        budget.spend(b, 2, time -> assertThat(time.deadline().remaining()).hasSeconds(14));
    }

    @Test
    void timeThatALaterSweepWillNotNeedGoesToAnEarlierOne() {
        budget.add(a, new FakeClaim(8, 1000));
        budget.add(b, new FakeClaim(0, 1000));
        budget.add(Named.of(TimeBudgetTest.class, "cheap"), new FakeClaim(0, 2));
        budget.spend(a, 3, time -> {
            assertThat(time.deadline().remaining()).hasSeconds(10);
            assertThat(time.first().warmTime()).as("the cost without class loading").isZero();
        });
    }

    @Test
    void aFailingSweepLeavesUpToHalfOfItsShareToItsReport() {
        budget.spend(a, 1, time -> {
            seconds.addAndGet(14);
            assertThat(time.isReportDue(Duration.ofMinutes(5), () -> true)).isFalse();
            seconds.addAndGet(2);
            assertThat(time.isReportDue(Duration.ofMinutes(5), () -> true)).isTrue();
            assertThat(time.isReportDue(Duration.ofSeconds(10), () -> true)).isFalse();
        });
    }

    @Test
    void firstSeedsThatExceedTheBudgetLeaveTimeOnlyForReports() {
        budget.add(a, new FakeClaim(100, 1000));
        budget.add(b, new FakeClaim(100, 1000));
        budget.spend(a, 2, time -> {
            assertThat(time.first().batches()).hasSize(1);
            assertThat(time.deadline().isOver()).isTrue();
            assertThat(time.limits().overrun().get().remaining()).hasMillis(1500);
            seconds.addAndGet(2);
        });
        budget.spend(b, 1, time -> assertThat(time.limits().overrun().get().remaining()).hasMillis(1000));
    }

    @Test
    void aSlowSurveyLeavesHalfOfTheBudget() {
        budget.addSurveyed(Map.of(a, new FakeClaim(0, 1000)), Duration.ofMinutes(5), 0);
        assertThat(budget.unspent()).hasSeconds(15);
    }

    @Test
    void aCheapClassGetsAllItsSeedsBesideManyCostlyOnes() {
        var claims = new HashMap<Subject, TimeBudget.Claim>(Map.of(a, new FakeClaim(0, 4)));
        IntStream.range(0, 100)
                .forEach(index -> claims.put(Named.of(TimeBudgetTest.class, "costly" + index), new FakeClaim(0, 1000)));
        budget.addSurveyed(claims, Duration.ZERO, 1e12);
        budget.spend(a, claims.size(), time -> assertThat(time.deadline().remaining()).hasSeconds(8));
    }

    @Test
    void theSearchGetsWhatTheSeedsLeave() {
        budget.addSurveyed(Map.of(a, new FakeClaim(0, 3)), Duration.ofSeconds(2), 1e12);
        budget.spend(a, 1, _ -> seconds.addAndGet(3));
        budget.spendOnSearch(deadline -> assertThat(deadline.remaining()).hasSeconds(25));
    }
}
