package dev.detsim.core.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartDateTest {
    @ParameterizedTest
    @CsvSource({"2028-02-29,2028-02-29T00:00:00Z", "2028-02-29T23:59:50Z,2028-02-29T23:59:50Z",
        "2028-02-29T23:59:50.25Z,2028-02-29T23:59:50.250Z", "2028-03-01T00:59:50+01:00,2028-02-29T23:59:50Z",
        "1970-01-01,1970-01-01T00:00:00Z"})
    void textIsADate(String text, Instant meant) {
        assertThat(StartDate.parse(text)).contains(meant);
        assertThat(StartDate.parse(meant.toString())).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "now", "2027-02-29", "28-02-2029", "2028-02-29 23:59", "1969-12-31", "2200-01-01",
        "+999999999-01-01"})
    void otherTextIsNone(String text) {
        assertThat(StartDate.parse(text)).isEmpty();
    }

    @Test
    void whoeverAsksIsRemembered() {
        StartDate date = new StartDate(Instant.parse("2199-12-31T23:59:59.999999999Z"), () -> {});
        assertThat(date.at(2)).isEqualTo(7_258_118_400_000_000_001L);
        assertThat(date.isAsked()).isFalse();
        date.show(7_258_118_399_999_999_998L);
        assertThat(date.isAsked()).isFalse();
        date.show(7_258_118_400_000_000_000L);
        assertThat(date.isAsked()).isTrue();
    }
}
