package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether the estimate is right on average, where it is known what there is to see. */
class NoveltyTest {
    private static final int SWEEPS = 300;
    private static final int SEEDS = 1000;
    private static final int THINGS = 60;

    /** The steeper, the fewer things are rare: from news in nearly every sweep to news in two of five. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(doubles = {2, 3, 4, 5, 6})
    void whatItSaysComesTrueAsOften(double steepness) {
        var random = new SplittableRandom(42);
        var said = 0.0;
        var came = 0;
        for (var sweep = 0; sweep < SWEEPS; sweep++) {
            var before = run(random, steepness);
            var after = run(random, steepness);
            said += new Novelty(SEEDS, IntStream.of(before).filter(seeds -> seeds == 1).count()).within(SEEDS);
            came += IntStream.range(0, THINGS).anyMatch(thing -> before[thing] == 0 && after[thing] > 0) ? 1 : 0;
        }
        assertThat(said / SWEEPS).isCloseTo((double) came / SWEEPS, within(0.12));
    }

    /** How many seeds show each thing; the i-th is shown by one seed in i to the power of {@code steepness}. */
    private static int[] run(SplittableRandom random, double steepness) {
        return IntStream.rangeClosed(1, THINGS).mapToDouble(thing -> Math.pow(thing, -steepness))
                .mapToInt(rate -> (int) random.doubles(SEEDS).filter(drawn -> drawn < rate).count()).toArray();
    }

    /** What no sweep can show is no news: an estimate that never changes would fail here. */
    @Test
    void fewerRareThingsAndMoreSeedsMakeNewsLessLikely() {
        assertThat(new Novelty(1000, 0).within(1000)).isLessThan(new Novelty(1000, 3).within(1000));
        assertThat(new Novelty(100_000, 3).within(1000)).isLessThan(0.05);
    }
}
