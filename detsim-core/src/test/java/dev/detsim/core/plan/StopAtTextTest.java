package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a run is to wait for a debugger, as people write it. */
class StopAtTextTest {
    private static final long NEVER = Long.MAX_VALUE;

    @Test
    void aNumberIsAStep() {
        assertThat(StopAt.parse("1207")).contains(new StopAt("step 1207", 1207, NEVER, 0));
    }

    @ParameterizedTest
    @CsvSource({"1.25s, 1250000000", "7 ms, 7000000", "0.000162146s, 162146", "2m, 120000000000"})
    void aNumberWithAUnitIsATime(String text, long nanos) {
        assertThat(StopAt.parse(text)).contains(new StopAt(text, NEVER, nanos, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-1", "1,207", "1.25", "s", "1.s", "5 seconds", "9999999999999999999", "9999999h"})
    void allElseIsAMistake(String text) {
        assertThat(StopAt.parse(text)).isEmpty();
    }
}
