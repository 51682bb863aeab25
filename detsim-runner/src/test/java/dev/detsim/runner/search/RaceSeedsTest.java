package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Recording;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class RaceSeedsTest {
    private final List<List<Long>> rounds = new ArrayList<>();
    private LongUnaryOperator steps = _ -> 500;
    private long packetsPerStep;
    private long visits;
    private boolean isCutShort;

    private RunResult run(long seed) {
        long own = steps.applyAsLong(seed);
        var counters = new TreeMap<>(Map.of(CounterNames.PACKETS, own * packetsPerStep, CounterNames.DETECTOR_VISITS,
                visits, CounterNames.DETECTOR_RECORDS, visits / 4));
        return new RunResult(seed, Optional.empty(), own, 1, 0, Recording.NONE, counters, List.of(), Map.of());
    }

    /** Seeds 37 and 61 switch between their threads in other ways than the rest. */
    private List<Long> examined(int swept, boolean isRequested, LongFunction<List<Integer>> sharing) {
        var choice = new RaceSeeds(isRequested, new RaceBudget());
        for (long seed = 0; seed < swept; seed++) {
            long switches = seed == 61 ? 0b1110 : seed == 37 ? 0b10011 : 0b1;
            choice.addSwept(run(seed), () -> BitSet.valueOf(new long[] {switches}));
        }
        for (var round = List.of(choice.insteadOf(0)); !round.isEmpty(); round = choice.next(swept)) {
            rounds.add(round);
            round.forEach(seed -> choice.addExamined(run(seed), sharing.apply(seed)));
        }
        isCutShort = choice.isCutShort();
        return rounds.stream().flatMap(List::stream).toList();
    }

    /** Gives the seeds about the size of the Raft sample's. */
    private void useCluster() {
        steps = _ -> 25_000;
        packetsPerStep = 1;
        visits = 4_000_000;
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
        assertThat(isCutShort).isFalse();
    }

    @Test
    void seedsThatAreNeededAnywayRunAtOnce() {
        examined(100, false, seed -> List.of(seed == 37 ? 2 : 1));
        assertThat(rounds).containsExactly(List.of(0L), List.of(61L, 37L, 1L, 2L), List.of(3L, 4L));
    }

    @ParameterizedTest
    @CsvSource({"100, false, 1, true", "500, false, 3, true", "1000, false, 8, false", "100, true, 32, false"})
    void longSeedsHaveToFitIntoAFifthOfTheSweep(int swept, boolean isRequested, int seeds, boolean isLimited) {
        useCluster();
        assertThat(examined(swept, isRequested, seed -> List.of((int) seed))).hasSize(seeds).startsWith(0L);
        assertThat(isCutShort).isEqualTo(isLimited);
    }

    @ParameterizedTest
    @CsvSource({"5000, 8", "10000, 4", "50000, 1"})
    void aSweepThatCannotPayForTheJvmStillGetsCheapSeeds(long stepsPerSeed, int seeds) {
        steps = _ -> stepsPerSeed;
        assertThat(examined(100, false, seed -> List.of((int) seed))).hasSize(seeds);
    }

    @Test
    void aComputationWithFewStepsIsChargedForItsAccesses() {
        visits = 30_000_000;
        assertThat(examined(100, false, seed -> List.of((int) seed))).containsExactly(0L);
    }

    @ParameterizedTest
    @CsvSource({"100, 37", "99, 0"})
    void aLongSweepReplacesAFirstSeedThatIsFarTooLong(int swept, long first) {
        useCluster();
        steps = seed -> seed == 0 || seed == 61 ? 500_000 : 25_000;
        assertThat(examined(swept, false, _ -> List.of(1))).containsExactly(first);
    }

    @Test
    void aSmallTestKeepsALongFirstSeed() {
        steps = seed -> seed == 0 ? 20_000 : 500;
        assertThat(examined(100, false, _ -> List.of(1))).containsExactly(0L, 61L, 37L, 1L, 2L);
    }
}
