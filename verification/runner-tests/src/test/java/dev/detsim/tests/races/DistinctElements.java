package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.assertOnlyRacyIsReported;
import static dev.detsim.tests.races.Pairs.inTurn;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Replacing an element is no structural modification: it races only with accesses to that element, and with changes of the structure. */
class DistinctElements {
    private static final List<Integer> ZEROS = List.of(0, 0, 0, 0);

    @Test
    @SuppressWarnings("JdkObsolete") // The detector must know LinkedList, too.
    void indexesOfAList() {
        List.<UnaryOperator<List<Integer>>>of(ArrayList::new, LinkedList::new).forEach(copy -> {
            assertOnlyRacyIsReported("List", racy -> {
                var list = copy.apply(ZEROS);
                inTurn(() -> list.set(0, 1), () -> list.set(racy ? 0 : 1, 2));
            });
            assertOnlyRacyIsReported("List", racy -> {
                var list = copy.apply(ZEROS);
                inTurn(() -> list.set(0, 1), () -> assertThat(list.get(racy ? 0 : list.size() - 1)).isNotNull());
            });
        });
    }

    @Test
    void swaps() {
        assertOnlyRacyIsReported("ArrayList", racy -> {
            var list = new ArrayList<>(ZEROS);
            inTurn(() -> Collections.swap(list, 0, 1), () -> Collections.swap(list, 2, racy ? 1 : 3));
        });
    }

    @Test
    void aStructuralChangeRacesWithEveryElement() {
        assertOnlyRacyIsReported("ArrayList", racy -> {
            var list = new ArrayList<>(ZEROS);
            inTurn(() -> list.set(0, 1), racy ? () -> list.add(2) : () -> list.set(1, 2));
        });
    }

    @Test
    void readingAllElementsRacesWithEveryReplacement() {
        assertOnlyRacyIsReported("ArrayList", racy -> {
            var list = new ArrayList<>(ZEROS);
            inTurn(() -> list.set(0, 1), () -> assertThat(racy ? list.contains(2) : list.isEmpty()).isFalse());
        });
        assertOnlyRacyIsReported("ArrayList", racy -> {
            var list = new ArrayList<>(ZEROS);
            inTurn(() -> assertThat(list.contains(2)).isFalse(),
                    () -> assertThat(racy ? list.set(0, 1) : list.reversed().getFirst()).isZero());
        });
    }

    @Test
    void existingKeysOfAMap() {
        List.<Supplier<Map<DayOfWeek, Integer>>>of(HashMap::new, LinkedHashMap::new, TreeMap::new, WeakHashMap::new,
                IdentityHashMap::new, () -> new EnumMap<>(DayOfWeek.class))
                .forEach(empty -> assertOnlyRacyIsReported("Map", racy -> {
                    var map = empty.get();
                    map.putAll(Map.of(DayOfWeek.MONDAY, 0, DayOfWeek.FRIDAY, 0));
                    inTurn(() -> map.put(DayOfWeek.MONDAY, 1),
                            () -> map.merge(racy ? DayOfWeek.MONDAY : DayOfWeek.FRIDAY, 1, Integer::sum));
                }));
    }

    /** All keys have the same hash code, and each use makes a new object. */
    private record Key(int number) {
        @Override
        public int hashCode() {
            return 1;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && key.number == number;
        }
    }

    @Test
    void keysAreComparedAsTheMapDoesIt() {
        assertOnlyRacyIsReported("HashMap", racy -> {
            var map = new HashMap<>(Map.of(new Key(1), 0, new Key(2), 0));
            inTurn(() -> map.put(new Key(1), 1), () -> assertThat(map.get(new Key(racy ? 1 : 2))).isNotNull());
        });
    }

    @Test
    void aNewKeyIsAStructuralChange() {
        assertOnlyRacyIsReported("HashMap", racy -> {
            var map = new HashMap<>(Map.of("a", 0, "b", 0));
            inTurn(() -> map.put("a", 1), () -> map.computeIfAbsent(racy ? "c" : "b", _ -> 2));
        });
    }

    @Test
    void accessOrderMakesEveryAccessStructural() {
        assertOnlyRacyIsReported("LinkedHashMap", racy -> {
            var map = new LinkedHashMap<String, Integer>(4, 1, racy);
            map.putAll(Map.of("a", 0, "b", 0));
            inTurn(() -> map.put("a", 1), () -> map.put("b", 1));
        });
    }
}
