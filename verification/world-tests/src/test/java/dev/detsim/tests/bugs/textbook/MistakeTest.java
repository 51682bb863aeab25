package dev.detsim.tests.bugs.textbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.bugs.Hunt;
import dev.detsim.tests.bugs.corners.Corners;
import dev.detsim.tests.bugs.machines.Machines;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes are found within 1,000 seeds, and their corrected twins pass them all. */
@Tag("slow")
class MistakeTest {
    private static final int SEEDS = 1000;

    static Stream<Mistake> all() {
        return Stream.of(FirstTries.ALL, Mistake.ALL, Corners.ALL, Machines.ALL).flatMap(List::stream);
    }

    static List<Mistake> firstTries() {
        return FirstTries.ALL;
    }

    /** Nobody who tries one of these sees only green. */
    @ParameterizedTest
    @MethodSource("firstTries")
    void isFoundWithinAHundredSeeds(Mistake mistake) {
        assertThat(new Hunt(mistake.name(), _ -> mistake.wrong().run()).finds(100)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("all")
    void isFound(Mistake mistake) {
        assertThat(new Hunt(mistake.name(), _ -> mistake.wrong().run()).finds(SEEDS)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("all")
    void theCorrectedTwinPasses(Mistake mistake) {
        assertPasses(mistake, SEEDS / 10);
    }

    @LongTest(quickForm = "theCorrectedTwinPasses")
    @ParameterizedTest
    @MethodSource("all")
    void theCorrectedTwinPassesAllSeeds(Mistake mistake) {
        assertPasses(mistake, SEEDS);
    }

    private static void assertPasses(Mistake mistake, int seeds) {
        assertThat(new Hunt(mistake.name(), _ -> mistake.right().run()).failing(seeds)).isEmpty();
    }
}
