package dev.detsim.core.trace;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats durations for reports, and parses those of options and plans. */
public final class Durations {
    /** What {@link #parse} accepts, for messages. */
    public static final String EXPECTED = "a duration such as 500ms, 30s, 10m or 2h";

    private static final Pattern FORM = Pattern.compile("(\\d{1,20}(?:\\.\\d{1,20})?) ?(ms|s|m|h)");
    private static final Map<String, TimeUnit> UNITS =
            Map.of("ms", TimeUnit.MILLISECONDS, "s", TimeUnit.SECONDS, "m", TimeUnit.MINUTES, "h", TimeUnit.HOURS);
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private Durations() {
    }

    /** Parses a decimal number with a unit. Returns empty for any other text, and if the nanoseconds exceed a {@code long}. */
    public static Optional<Duration> parse(String text) {
        return Optional.of(FORM.matcher(text.strip())).filter(Matcher::matches)
                .map(form -> new BigDecimal(form.group(1))
                        .multiply(BigDecimal.valueOf(Objects.requireNonNull(UNITS.get(form.group(2))).toNanos(1)))
                        .toBigInteger())
                .filter(nanos -> nanos.bitLength() < Long.SIZE).map(nanos -> Duration.ofNanos(nanos.longValue()));
    }

    /** Returns the duration with three significant digits in the largest unit that fits, such as {@code 116 µs} or {@code 2.5 s}. */
    public static String text(long nanos) {
        if (nanos >= 100_000_000_000L) {
            return nanos / 1_000_000_000 + " s";
        }
        long rounded = new BigDecimal(nanos).round(THREE_DIGITS).longValue();
        return rounded >= 1_000_000_000 ? scaled(rounded, 9, "s")
                : rounded >= 1_000_000 ? scaled(rounded, 6, "ms")
                        : rounded >= 1_000 ? scaled(rounded, 3, "µs") : rounded + " ns";
    }

    private static String scaled(long nanos, int scale, String unit) {
        return BigDecimal.valueOf(nanos, scale).stripTrailingZeros().toPlainString() + " " + unit;
    }
}
