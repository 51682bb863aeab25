package dev.detsim.tests.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.StartDates;
import dev.detsim.runner.plan.SweepPlan;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs that are wrong on a few days of the year are wrong under a few seeds, whatever the day on which the sweep runs. */
class CalendarTest {
    private static final int SEEDS = 1_000;
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    /** The dates that the seeds of a sweep see, by the real time at which it starts. */
    private static final Map<String, List<LocalDate>> DATES = new TreeMap<>();

    /** What a program expects of today, as many write it, and so that it always holds. */
    record Expectation(String name, Predicate<LocalDate> wrong, Predicate<LocalDate> right) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Expectation> expectations() {
        return Stream.of(
                new Expectation("a month later and back", today -> today.plusMonths(1).minusMonths(1).equals(today),
                        today -> today.plusDays(30).minusDays(30).equals(today)),
                new Expectation("a year later and back", today -> today.plusYears(1).minusYears(1).equals(today),
                        today -> today.plusDays(365).minusDays(365).equals(today)),
                new Expectation("yesterday was this month", today -> today.minusDays(1).getMonth() == today.getMonth(),
                        today -> today.withDayOfMonth(1).getMonth() == today.getMonth()),
                new Expectation("24 hours", today -> hours(today) == 24, today -> Math.abs(hours(today) - 24) <= 1));
    }

    private static long hours(LocalDate day) {
        return Duration.between(day.atStartOfDay(BERLIN), day.plusDays(1).atStartOfDay(BERLIN)).toHours();
    }

    @BeforeAll
    static void runSweeps() {
        for (String now : List.of("2026-12-24T09:30:15Z", "2027-06-01T23:00:00Z")) {
            var sweep = new SweepPlan(Seeds.range(0, SEEDS), RunOptions.of(0),
                    StartDates.around(ZonedDateTime.parse(now)), 1, 1);
            DATES.put(now, LongStream.range(0, SEEDS).mapToObj(sweep::options).map(CalendarTest::today).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("expectations")
    void isFoundWrongWhereItIs(Expectation expectation) {
        assertThat(DATES).hasSize(2).allSatisfy((now, dates) -> {
            assertThat(dates.stream().filter(expectation.wrong().negate()).count()).as("%s", now)
                    .isBetween(1L, SEEDS / 16L);
            assertThat(dates).as("%s", now).allMatch(expectation.right());
        });
    }

    /** Returns the date that a program sees in this run. */
    private static LocalDate today(RunOptions options) {
        var epochDay = new AtomicLong();
        assertThat(Worlds.run(options, _ -> {
            Thread.sleep(15);
            epochDay.set(LocalDate.now(BERLIN).toEpochDay());
        }).failure()).isEmpty();
        return LocalDate.ofEpochDay(epochDay.get());
    }
}
