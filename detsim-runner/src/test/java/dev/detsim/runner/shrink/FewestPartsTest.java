package dev.detsim.runner.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FewestPartsTest {
    private static final int PARTS = 8;
    private static final List<Integer> ALL = IntStream.range(0, PARTS).boxed().toList();

    private static List<Integer> subset(int bits) {
        return ALL.stream().filter(part -> (bits >> part & 1) == 1).toList();
    }

    private static int bits(List<Integer> parts) {
        return parts.stream().mapToInt(part -> 1 << part).sum();
    }

    @Test
    void findsExactlyWhatIsNeeded() {
        for (int bits = 0; bits < 1 << PARTS; bits++) {
            var needed = subset(bits);
            assertThat(FewestParts.of(ALL, some -> some.containsAll(needed))).isEqualTo(needed);
        }
    }

    /** What is left out may change everything, so that fewer parts fail where more of them did not. */
    @Test
    void noneOfThePartsFoundCanBeMissingWhateverFails() {
        for (int salt = 0; salt < 100; salt++) {
            var factor = 2 * salt + 0x9E3779B1;
            Predicate<List<Integer>> fails =
                    some -> some.size() == PARTS || (bits(some) * factor >>> 30) == 0 && !some.isEmpty();
            var found = FewestParts.of(ALL, fails);
            assertThat(fails.test(found)).isTrue();
            found.forEach(part -> assertThat(fails.test(without(found, part))).isFalse());
        }
    }

    private static List<Integer> without(List<Integer> parts, Integer one) {
        var others = new ArrayList<>(parts);
        others.remove(one);
        return others;
    }

    @Test
    void oneOfManyTakesFewTries() {
        var many = IntStream.range(0, 1000).boxed().toList();
        var tried = new ArrayList<List<Integer>>();
        assertThat(FewestParts.of(many, some -> {
            tried.add(some);
            return some.contains(617);
        })).containsExactly(617);
        assertThat(tried).hasSizeLessThan(25);
    }
}
