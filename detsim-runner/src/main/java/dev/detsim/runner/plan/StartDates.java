package dev.detsim.runner.plan;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Draws;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The dates on which the worlds of a sweep begin. Most begin now. One in {@value #RARITY} begins shortly before a moment of the coming
 * months at which programs get their calendar wrong: the end of a month, the 29th of February, a change of the clocks.
 *
 * @param now   the date of most worlds
 * @param turns the moments before which some worlds begin; none if all begin now
 * @param known the dates of seeds that are to begin on them whatever is drawn
 */
public record StartDates(Instant now, List<Instant> turns, Map<Long, Instant> known) {
    private static final int RARITY = 16;
    private static final int MONTHS = 12;
    /** Whose clocks change for programs in a zone without changes. */
    private static final List<ZoneId> OTHERS = List.of(ZoneId.of("America/New_York"), ZoneId.of("Europe/Berlin"));
    private static final long SHORTLY = Duration.ofMillis(10).toNanos();
    /** Up to 82 s before. */
    private static final int DOUBLINGS = 12;

    /** All begin on this date. */
    public static StartDates only(Instant date) {
        return new StartDates(date, List.of(), Map.of());
    }

    /** The dates of a sweep that starts now. */
    public static StartDates around(ZonedDateTime now) {
        var second = now.truncatedTo(ChronoUnit.SECONDS);
        return new StartDates(second.toInstant(), Stream.of(months(second), leapDay(second), changes(second))
                .flatMap(moments -> moments).toList(), Map.of());
    }

    /** The same, but for seeds whose dates are known. */
    public StartDates but(Map<Long, Instant> others) {
        return new StartDates(now, turns, others);
    }

    private static Stream<Instant> months(ZonedDateTime now) {
        var next = now.toLocalDate().with(TemporalAdjusters.firstDayOfNextMonth());
        return IntStream.range(0, MONTHS).mapToObj(next::plusMonths).map(day -> midnight(day, now.getZone()));
    }

    private static Stream<Instant> leapDay(ZonedDateTime now) {
        return Stream.iterate(now.toLocalDate().plusDays(1), day -> day.plusDays(1))
                .filter(day -> day.getMonth() == Month.FEBRUARY && day.getDayOfMonth() == 29).limit(1)
                .map(day -> midnight(day, now.getZone()));
    }

    private static Instant midnight(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant();
    }

    private static Stream<Instant> changes(ZonedDateTime now) {
        var own = now.getZone().getRules().nextTransition(now.toInstant()) == null ? OTHERS : List.of(now.getZone());
        return own.stream().flatMap(zone -> Stream.iterate(next(zone, now.toInstant()), Optional::isPresent,
                change -> next(zone, change.get())).limit(2).flatMap(Optional::stream));
    }

    private static Optional<Instant> next(ZoneId zone, Instant after) {
        return Optional.ofNullable(zone.getRules().nextTransition(after)).map(ZoneOffsetTransition::getInstant);
    }

    /** The plan with the date of its seed. */
    RunPlan date(RunPlan plan) {
        var draws = new Draws(plan.key(), "date");
        return plan.dated(known.containsKey(plan.seed()) ? known.get(plan.seed())
                : turns.isEmpty() || draws.below(RARITY) > 0 ? now
                        : turns.get(draws.below(turns.size())).minusNanos(draws.tailed(SHORTLY, DOUBLINGS)));
    }
}
