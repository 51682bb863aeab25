package dev.detsim.runner.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeltaDebuggerTest {
    private static final int PARTS = 8;
    private static final List<Integer> ALL = IntStream.range(0, PARTS).boxed().toList();
    private static final List<Integer> MANY = IntStream.range(0, 1000).boxed().toList();

    private final List<List<Integer>> tried = new ArrayList<>();

    private List<Integer> minimize(List<Integer> all, Predicate<List<Integer>> fails) {
        return DeltaDebugger.minimize(all, () -> false, some -> tried.add(some) && fails.test(some));
    }

    @Test
    void findsExactlyWhatIsNeeded() {
        for (int bits = 0; bits < 1 << PARTS; bits++) {
            int mask = bits;
            var needed = ALL.stream().filter(part -> (mask >> part & 1) == 1).toList();
            assertThat(minimize(ALL, some -> some.containsAll(needed))).isEqualTo(needed);
        }
    }

    /** A removal may change everything, so that fewer parts fail where more of them did not. */
    @Test
    void repeatingItLeavesNoPartThatCanBeRemoved() {
        for (int salt = 0; salt < 100; salt++) {
            int factor = 2 * salt + 0x9E3779B1;
            Predicate<List<Integer>> fails = some -> some.size() == PARTS
                    || (!some.isEmpty() && some.stream().mapToInt(part -> 1 << part).sum() * factor >>> 30 == 0);
            var found = Stream.iterate(ALL, parts -> minimize(parts, fails)).skip(PARTS).findFirst().orElseThrow();
            assertThat(fails.test(found)).isTrue();
            assertThat(found)
                    .noneMatch(part -> fails.test(found.stream().filter(other -> !other.equals(part)).toList()));
        }
    }

    @Test
    void oneOfManyTakesFewCandidates() {
        assertThat(minimize(MANY, some -> some.contains(617))).containsExactly(617);
        assertThat(tried).hasSizeLessThan(25);
    }

    @Test
    void theWorstCaseTakesLinearlyManyCandidates() {
        assertThat(minimize(MANY, MANY::equals)).isEqualTo(MANY);
        assertThat(tried).hasSizeLessThan(3 * MANY.size());
    }

    @Test
    void buildsNoCandidateOnceTheTimeIsOver() {
        assertThat(DeltaDebugger.minimize(MANY, () -> tried.size() >= 5, some -> !tried.add(some))).isEqualTo(MANY);
        assertThat(tried).hasSize(5);
    }
}
