package dev.detsim.check.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.check.Delivery;
import dev.detsim.check.Isolation;
import dev.detsim.check.Ordering;
import dev.detsim.check.oracle.Comparison.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each checker agrees with brute force on small random histories. The long form is {@code -Doracle.histories=100000}. */
@Tag("slow")
class CheckerOracleTest {
    private static final int HISTORIES = Integer.getInteger("oracle.histories", 2000);
    private static final long SEED = Long.getLong("oracle.seed", 0);

    record Case(String name, Function<Random, Comparison> compare) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Case> cases() {
        var cases = new ArrayList<>(List.of(new Case("set", SimpleOracles::set), new Case("bank", SimpleOracles::bank),
                new Case("lock", SimpleOracles::lock), new Case("unique IDs", SimpleOracles::ids),
                new Case("key-value", SimpleOracles::keyValue), new Case("counter", CounterOracle::anyDeltas),
                new Case("counter of increments", CounterOracle::increments)));
        for (var level : Isolation.values()) {
            cases.add(new Case("lists " + level, new ListOracle(level)::compare));
        }
        for (var delivery : Delivery.values()) {
            for (var ordering : Ordering.values()) {
                cases.add(new Case("queue " + delivery + " " + ordering,
                        new QueueOracle(false, delivery, ordering)::compare));
                cases.add(new Case("log " + delivery + " " + ordering,
                        new QueueOracle(true, delivery, ordering)::compare));
            }
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aCheckerAgreesWithBruteForce(Case each) {
        var counts = new TreeMap<Result, Integer>();
        var shortest = new TreeMap<Result, Comparison>();
        new SplittableRandom(SEED).longs(HISTORIES).mapToObj(Random::new).map(each.compare).forEach(next -> {
            counts.merge(next.result(), 1, Integer::sum);
            shortest.merge(next.result(), next, (old, other) -> old.ops().size() <= other.ops().size() ? old : other);
        });
        System.out.println("RESULT " + each + ": " + counts);

        assertThat(shortest.tailMap(Result.MISSED)).as("the shortest miss and false alarm").isEmpty();
        assertThat(counts.get(Result.VALID)).as("valid histories").isGreaterThan(HISTORIES / 20);
        assertThat(counts.get(Result.FOUND)).as("invalid histories").isGreaterThan(HISTORIES / 20);
    }
}
