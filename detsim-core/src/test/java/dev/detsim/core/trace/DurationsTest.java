package dev.detsim.core.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.StringLength;

class DurationsTest {
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("ms", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "m", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS);

    @Property(seed = "1", tries = 300)
    void aNumberHasItsUnitUnlessTheNanosecondsOverflow(@ForAll @LongRange(max = 1L << 44) long amount) {
        UNITS.forEach((word, unit) -> {
            var exact = Duration.of(amount, unit);
            boolean fits = exact.compareTo(Duration.ofNanos(Long.MAX_VALUE)) <= 0;
            assertThat(Durations.parse(amount + word).stream()).isEqualTo(fits ? List.of(exact) : List.of());
        });
    }

    /** Plans store their times in this form. */
    @Property(seed = "2", tries = 300)
    void secondsKeepEveryNanosecond(@ForAll @LongRange long nanos) {
        assertThat(Durations.parse(BigDecimal.valueOf(nanos, 9).toPlainString() + "s"))
                .contains(Duration.ofNanos(nanos));
    }

    @Property(seed = "3", tries = 2000)
    void onlyANumberWithAUnitIsADuration(
            @ForAll @Chars({'0', '7', '.', '-', ' ', 'm', 's', 'h', 'e'}) @StringLength(max = 5) String text) {
        assertThat(Durations.parse(text).isPresent()).isEqualTo(text.matches(" *\\d+(\\.\\d+)? ?(ms|s|m|h) *"));
    }
}
