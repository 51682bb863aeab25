package dev.detsim.tests.buggify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import dev.detsim.core.run.BuggifyCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What {@code Detsim.buggify()} says: nothing for real, in worlds what the seed draws for each place. */
class BuggifyTest {
    private static final int SEEDS = 400;
    private static final int CALLS = 100;

    private static boolean here() {
        return Detsim.buggify();
    }

    private static boolean there() {
        return Detsim.buggify();
    }

    private static List<Boolean> answers(long seed, boolean others) {
        List<Boolean> answers = new ArrayList<>();
        Simulator.seed(seed).run(_ -> {
            for (int i = 0; i < CALLS; i++) {
                answers.add(here());
                if (others) {
                    there();
                }
            }
        });
        return answers;
    }

    @Test
    void neverOutsideOfAWorld() {
        answers(0, false);
        assertThat(IntStream.range(0, 10_000).filter(_ -> here())).isEmpty();
    }

    /** A quarter of the places in a run, and a quarter of their calls, within three standard deviations. */
    @Test
    void firesAsOftenAsItSays() {
        List<List<Boolean>> enabled = IntStream.range(0, SEEDS).mapToObj(seed -> answers(seed, false))
                .filter(answers -> answers.contains(true)).toList();
        assertThat(enabled.size()).isBetween(100 - 26, 100 + 26);
        long fired = enabled.stream().flatMap(List::stream).filter(answer -> answer).count();
        double calls = (double) enabled.size() * CALLS;
        assertThat(fired / calls).isBetween(0.25 - 3 * Math.sqrt(0.1875 / calls), 0.25 + 3 * Math.sqrt(0.1875 / calls));
    }

    @Test
    void onePlaceDoesNotMoveAnother() {
        assertThat(IntStream.range(0, 20)).allSatisfy(
                seed -> assertThat(answers(seed, true)).isEqualTo(answers(seed, false)));
    }

    /** Also those that never fired are there, so that a sweep can tell. */
    @Test
    void countsByPlace() {
        RunResult result = Simulator.seed(1).run(_ -> {
            here();
            there();
        });
        Map<String, Long> places = result.counters();
        assertThat(places.keySet().stream().filter(name -> name.startsWith("buggify ")))
                .hasSize(2).allMatch(name -> name.matches("buggify BuggifyTest.java:\\d+"));
    }

    @Test
    void placesThatNoWorldHasComeToAreKnown() {
        Simulator.seed(1).run(_ -> here());
        Unvisited.asks();
        assertThat(BuggifyCoverage.missing()).filteredOn(place -> place.startsWith("Unvisited")).hasSize(1);
        Simulator.seed(1).run(_ -> Unvisited.asks());
        assertThat(BuggifyCoverage.missing()).noneMatch(place -> place.startsWith("Unvisited"));
    }

    @Test
    void answersBelongToTheHash() {
        assertThat(IntStream.range(0, 20).mapToObj(seed -> Simulator.seed(seed).run(_ -> here()).hash()))
                .doesNotHaveDuplicates();
        assertThat(Simulator.seed(3).run(_ -> here()).hash()).isEqualTo(Simulator.seed(3).run(_ -> here()).hash());
    }
}
