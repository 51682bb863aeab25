package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChancesTest {
    /** Calculated from the sums of the binomial distribution with whole numbers. */
    @ParameterizedTest
    @CsvSource({"0, 1000, 0.0029913", "1, 10, 0.3941633", "5, 50, 0.1988330", "37, 1000, 0.0483899", "0, 1, 0.95",
        "3, 3, 1"})
    void limitIsExact(long failed, long of, double most) {
        assertThat(Chances.mostLeft(failed, of)).isCloseTo(most, within(1e-7));
    }

    @Test
    void enoughIsTheFirstNumberThatIsNoChance() {
        assertThat(Chances.enough(37, 1000)).isEqualTo(80);
        assertThat(Chances.atMost(0, 80, 0.037)).isLessThan(Chances.RISK);
        assertThat(Chances.atMost(0, 79, 0.037)).isGreaterThan(Chances.RISK);
        assertThat(Chances.enough(5, 5)).isEqualTo(1);
    }
}
