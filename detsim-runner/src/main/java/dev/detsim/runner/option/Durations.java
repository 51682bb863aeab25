package dev.detsim.runner.option;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The one way to write a duration: a whole number with a unit, such as {@code 500ms}, {@code 30s} or {@code 10m}. */
public final class Durations {
    /** What was expected, for messages. */
    public static final String EXPECTED = "a duration such as 500ms, 30s, 10m or 2h";

    /** What a run counts in nanoseconds: 292 years. */
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);
    private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

    private Durations() {
    }

    /** The duration; empty if {@code text} is not one. */
    public static Optional<Duration> parse(String text) {
        var form = FORM.matcher(text.strip());
        return Optional.of(form).filter(Matcher::matches).map(m -> of(Long.parseLong(m.group(1)), m.group(2)))
                .filter(duration -> duration.compareTo(LONGEST) <= 0);
    }

    private static Duration of(long number, String unit) {
        return switch (unit) {
            case "ms" -> Duration.ofMillis(number);
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            default -> Duration.ofHours(number);
        };
    }
}
