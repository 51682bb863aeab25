package dev.detsim.tests.points;

import dev.detsim.Simulator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** A main class: two threads share plain memory of four kinds; prints how many seeds break each. */
final class PlainCount {
    private static final int SEEDS = 200;
    private int count;
    private final int[] counts = new int[1];
    private final Map<String, Integer> map = new HashMap<>();
    private final Table<Integer> table = new HashTable();

    private PlainCount() {
    }

    public static void main(String[] args) {
        long fields = broken(shared -> shared.count++, shared -> shared.count);
        long elements = broken(shared -> shared.counts[0]++, shared -> shared.counts[0]);
        long entries = broken(shared -> shared.map.put("n", shared.map.getOrDefault("n", 0) + 1),
                shared -> shared.map.get("n"));
        long inherited = broken(shared -> shared.table.put(0, shared.table.getOrDefault(0, 0) + 1),
                shared -> shared.table.getOrDefault(0, 0));
        System.out.println(fields + " " + elements + " " + entries + " " + inherited);
    }

    private interface Table<T> {
        T getOrDefault(Object key, T otherwise);

        T put(T key, T value);
    }

    /** Implements its interface with methods of the JDK. */
    @SuppressWarnings("serial")
    private static final class HashTable extends HashMap<Integer, Integer> implements Table<Integer> {
    }

    private interface Step {
        void on(PlainCount shared);
    }

    private interface Look {
        int at(PlainCount shared);
    }

    private static long broken(Step step, Look look) {
        return LongStream.range(0, SEEDS).filter(seed -> Simulator.seed(seed).result(_ -> {
            PlainCount shared = new PlainCount();
            Thread other = new Thread(() -> step.on(shared));
            other.start();
            step.on(shared);
            other.join();
            if (look.at(shared) != 2) {
                throw new IllegalStateException("an update is lost");
            }
        }).failure().isPresent()).count();
    }
}
