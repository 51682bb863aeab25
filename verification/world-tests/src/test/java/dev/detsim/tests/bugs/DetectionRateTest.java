package dev.detsim.tests.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The comparison with the manual's detection rates rejects a weaker search, and accepts an equally strong one. */
class DetectionRateTest {
    @Test
    void oneProgramThatLosesHalfOfItsFailingSeedsIsARegression() {
        var rates = List.of(new DetectionRate("weaker", 200, 100, 1000), new DetectionRate("stronger", 200, 400, 1000));

        assertThat(DetectionRate.regressions(rates)).singleElement().asString().contains("weaker");
    }

    @Test
    void aSmallLossInEveryProgramIsARegression() {
        var rate = new DetectionRate("each", 200, 170, 1000);

        assertThat(DetectionRate.regressions(List.of(rate))).isEmpty();
        assertThat(DetectionRate.regressions(Collections.nCopies(20, rate))).singleElement().asString()
                .startsWith("all programs together");
    }

    @Test
    void newSamplesOfTheSameRatesAreNoRegression() {
        var random = new Random(1);
        for (int measurement = 0; measurement < 200; measurement++) {
            var rates = IntStream.of(2, 7, 50, 200, 800, 1000).mapToObj(
                    rate -> new DetectionRate("rate " + rate, sample(random, rate), sample(random, rate), 1000))
                    .toList();

            assertThat(DetectionRate.regressions(rates)).isEmpty();
        }
    }

    private static int sample(Random random, int perThousand) {
        return (int) random.ints(1000, 0, 1000).filter(value -> value < perThousand).count();
    }
}
