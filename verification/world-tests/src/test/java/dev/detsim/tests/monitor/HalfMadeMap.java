package dev.detsim.tests.monitor;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.lang.reflect.Field;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Runs a world that needs a map whose table another thread of the JVM is just making, and one that finds the map at rest. */
final class HalfMadeMap {
    /** For the world to come to the map and look at it many times. */
    private static final int LONG_ENOUGH = 10_000_000;

    private HalfMadeMap() {
    }

    /** Prints how many courses the two took. */
    public static void main(String[] args) throws Exception {
        String alone = put(new ConcurrentHashMap<>(), new AtomicBoolean());
        ConcurrentHashMap<String, String> map = new ConcurrentHashMap<>();
        Field control = ConcurrentHashMap.class.getDeclaredField("sizeCtl");
        control.setAccessible(true);
        control.setInt(map, -1);
        AtomicBoolean needed = new AtomicBoolean();
        Thread.ofPlatform().daemon().start(() -> finish(map, control, needed));
        System.out.println("courses: " + Stream.of(alone, put(map, needed)).distinct().count());
    }

    private static String put(ConcurrentHashMap<String, String> map, AtomicBoolean needed) {
        RunResult result = Worlds.run(RunOptions.of(1), sim -> {
            new Thread(() -> map.get("key")).start();
            needed.set(true);
            map.put("key", "value");
        });
        return result.failure() + " " + result.steps() + " " + result.hash();
    }

    private static void finish(ConcurrentHashMap<String, String> map, Field control, AtomicBoolean needed) {
        for (int spins = 0; spins < LONG_ENOUGH; spins += needed.get() ? 1 : 0) {
            Thread.onSpinWait();
        }
        try {
            control.setInt(map, 0);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }
}
