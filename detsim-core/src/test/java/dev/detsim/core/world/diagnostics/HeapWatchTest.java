package dev.detsim.core.world.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.world.diagnostics.HeapWatch.Sample;
import org.junit.jupiter.api.Test;

/** A full heap counts as exhausted only while the JVM does little else than collect it. */
class HeapWatchTest {
    private final HeapWatch watch = new HeapWatch();

    @Test
    void aBusyCollectorOnAFullHeapIsReportedAfterThreeSeconds() {
        assertThat(watch.isExhausted(new Sample(0, 500))).isFalse();
        assertThat(watch.isExhausted(new Sample(2_000, 2_400))).isFalse();
        assertThat(watch.isExhausted(new Sample(3_000, 3_300))).isTrue();
    }

    @Test
    void aFullHeapAloneIsNotReported() {
        assertThat(watch.isExhausted(new Sample(0, 0))).isFalse();
        assertThat(watch.isExhausted(new Sample(3_000, 1_500))).isFalse();
    }

    @Test
    void aCollectionThatMakesRoomRestartsTheWindow() {
        assertThat(watch.isExhausted(new Sample(0, 0))).isFalse();
        assertThat(watch.isExhausted(null)).isFalse();
        assertThat(watch.isExhausted(new Sample(4_000, 4_000))).isFalse();
    }
}
