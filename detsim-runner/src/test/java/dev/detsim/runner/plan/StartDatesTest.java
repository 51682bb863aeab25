package dev.detsim.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunPlan;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StartDatesTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-12-24T09:30:15.5+01:00[Europe/Berlin]");

    @Test
    void monthsEndAndClocksChangeWithinAYear() {
        assertThat(StartDates.around(NOW).turns()).map(Instant::toString).hasSize(15).contains(
                "2026-12-31T23:00:00Z", "2027-01-31T23:00:00Z", "2027-11-30T23:00:00Z",
                "2028-02-28T23:00:00Z",
                "2027-03-28T01:00:00Z", "2027-10-31T01:00:00Z");
    }

    @Test
    void clocksOfOthersChangeWhereOnesOwnDoNot() {
        assertThat(StartDates.around(ZonedDateTime.parse("2026-12-24T09:30:15Z")).turns()).map(Instant::toString)
                .contains("2027-03-14T07:00:00Z", "2027-03-28T01:00:00Z");
    }

    @Test
    void mostWorldsBeginNow() {
        var now = Instant.parse("2026-12-24T08:30:15Z");
        var others = dates(StartDates.around(NOW)).stream().filter(Predicate.not(now::equals)).toList();
        assertThat(others).hasSizeBetween(1_000 / 32, 1_000 / 8).allSatisfy(date -> assertThat(
                StartDates.around(NOW).turns()).anyMatch(
                        turn -> Duration.between(date, turn).isPositive()
                                && Duration.between(date, turn).compareTo(Duration.ofSeconds(82)) < 0));
        assertThat(dates(StartDates.around(NOW))).isEqualTo(dates(StartDates.around(NOW)));
    }

    @Test
    void allBeginOnADateThatIsAskedFor() {
        assertThat(dates(StartDates.only(Instant.EPOCH))).containsOnly(Instant.EPOCH);
    }

    private static List<Instant> dates(StartDates dates) {
        return LongStream.range(0, 1_000).mapToObj(seed -> dates.date(RunPlan.of(seed).named("T.t")).date()).toList();
    }
}
