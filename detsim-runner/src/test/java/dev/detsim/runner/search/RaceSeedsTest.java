package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class RaceSeedsTest {
    /** Seeds 37 and 61 switch between their threads in other ways than the rest. */
    private static List<Long> examined(int swept, boolean isRequested, LongFunction<List<Integer>> sharing) {
        var choice = new RaceSeeds(isRequested);
        for (long seed = 0; seed < swept; seed++) {
            long switches = seed == 61 ? 0b1110 : seed == 37 ? 0b10011 : 0b1;
            choice.addSwept(seed, () -> BitSet.valueOf(new long[] {switches}));
        }
        var seeds = new ArrayList<Long>();
        for (var seed = OptionalLong.of(0); seed.isPresent(); seed = choice.next(swept)) {
            seeds.add(seed.getAsLong());
            choice.addExamined(seed.getAsLong(), sharing.apply(seed.getAsLong()));
        }
        return seeds;
    }

    @Test
    void theMostDifferentSeedsComeFirst() {
        assertThat(examined(100, false, _ -> List.of(1))).containsExactly(0L, 61L, 37L, 1L, 2L);
    }

    @Test
    void aNewOrderOfAccessesExtendsTheSearch() {
        assertThat(examined(100, false, seed -> List.of(seed == 37 ? 2 : 1))).hasSize(7);
    }

    @Test
    void threadsThatShareNothingGetTwoSeeds() {
        assertThat(examined(100, false, _ -> List.of())).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"10, false, 1", "20, false, 2", "50, false, 4", "5000, false, 8", "10, true, 10", "5000, true, 32"})
    void aTestThatAlwaysShowsSomethingNewHasALimit(int swept, boolean isRequested, int limit) {
        assertThat(examined(swept, isRequested, seed -> List.of((int) seed))).hasSize(limit).doesNotHaveDuplicates();
    }
}
