package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests a class of the agent that needs the installed hooks, which the agent's own tests do not have. */
class StaticSnapshotTest {
    /** With this many, a search for each object among all earlier ones takes many seconds. */
    private static final int ENTRIES = 20_000;

    private static final class Library {
        static final Map<Integer, long[]> TABLE = new LinkedHashMap<>();
        static boolean isOpen;
        static double rate;
    }

    @Test
    void restoresAGraphWithCyclesAndTakesNoIdentityHash() {
        for (int key = 0; key < ENTRIES; key++) {
            Library.TABLE.put(key, new long[] {key});
        }
        Library.rate = 0.5;
        var snapshot = StaticSnapshot.of(Library.class, Library.class::equals);
        Library.TABLE.values().forEach(value -> value[0] = -1);
        Library.TABLE.clear();
        Library.isOpen = true;
        Library.rate = 2;

        snapshot.restore();

        assertThat(Library.TABLE.entrySet()).hasSize(ENTRIES)
                .allMatch(entry -> entry.getValue()[0] == entry.getKey() && DetsimHashes.stored(entry.getValue()) == 0);
        assertThat(Library.isOpen).isFalse();
        assertThat(Library.rate).isEqualTo(0.5);
    }

    @Test
    void visitedObjectsAreRecognizedAfterTheyHaveMoved() {
        var visited = new VisitedObjects();
        List<Object> objects = Stream.generate(Object::new).limit(1_000).toList();
        objects.forEach(visited::add);
        System.gc();
        objects.forEach(visited::add);

        // A collection in the middle of a call may add one object again.
        assertThat(visited.size()).isBetween(1_000, 1_010);
        assertThat(IntStream.range(0, objects.size()).mapToObj(visited::get)).containsExactlyElementsOf(objects);
    }
}
