package dev.detsim.tests.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.lang.Character.UnicodeScript;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A {@code HashMap} of enum constants gets an order from the seed, and still works as a map. */
class SaltedMapTwinsTest {
    private static final List<UnicodeScript> KEYS = List.of(UnicodeScript.values());

    @TwinTest
    void eachOperationAgreesWithAnUnsaltedMap(Seen seen) {
        var keys = new ArrayList<Object>(KEYS);
        keys.addAll(List.of("text", 7, String.class));
        keys.add(null);
        var map = new HashMap<Object, Integer>();
        var model = new LinkedHashMap<Object, Integer>();
        var random = new Random(1);
        for (int i = 0; i < 600; i++) {
            Object key = keys.get(i < 2 ? i : random.nextInt(keys.size()));
            int operation = i < 2 ? 0 : random.nextInt(9);
            assertThat(apply(map, operation, key)).isEqualTo(apply(model, operation, key));
        }
        assertThat(model.equals(map) && map.equals(model)).isTrue();
        seen.answer(map.size());
    }

    private static String apply(Map<Object, Integer> map, int operation, Object key) {
        return String.valueOf(switch (operation) {
            case 0 -> map.put(key, 1);
            case 1 -> map.merge(key, 1, Integer::sum);
            case 2 -> map.computeIfAbsent(key, _ -> 1);
            case 3 -> map.compute(key, (_, value) -> value == null ? 1 : value + 1);
            case 4 -> map.computeIfPresent(key, (_, value) -> value + 1);
            case 5 -> map.remove(key);
            case 6 -> map.keySet().remove(key);
            case 7 -> map.entrySet().remove(new SimpleEntry<>(key, 1));
            default -> map.get(key);
        });
    }

    @TwinTest
    void aCopyHasAllKeys(Seen seen) throws Exception {
        var set = new HashSet<>(KEYS);
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(set);
        }
        Object read = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        assertThat(((Set<?>) read).containsAll(KEYS) && ((Set<?>) set.clone()).containsAll(KEYS)).isTrue();
        set.removeIf(key -> !key.name().startsWith("L"));
        seen.answer(set.stream().sorted().toList());
    }

    @Test
    void aMapWorksOutsideTheWorldThatFilledItAndInOthers() {
        var filledOutside = new HashSet<>(KEYS);
        var filledInside = new HashSet<UnicodeScript>();
        Simulator.seed(1).run(_ -> filledInside.addAll(KEYS));
        assertThat(filledInside.containsAll(KEYS)).isTrue();
        Simulator.seed(2)
                .run(_ -> assertThat(filledInside.containsAll(KEYS) && filledOutside.containsAll(KEYS)).isTrue());
    }
}
