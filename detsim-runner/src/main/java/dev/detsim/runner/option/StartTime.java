package dev.detsim.runner.option;

import dev.detsim.core.time.StartDate;
import java.time.Instant;
import java.util.Optional;

/**
 * The date at which the simulated clock starts in every seed.
 *
 * @param fixed the date; empty for the time of the test run
 */
public record StartTime(Optional<Instant> fixed) {
    /** Parses {@code now} or a date, and returns empty for any other text. */
    public static Optional<StartTime> parse(String text) {
        return Form.DATE.accepts(text) ? Optional.of(new StartTime(StartDate.parse(text))) : Optional.empty();
    }
}
