package dev.detsim.core.build;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Resets static state between the builds that one JVM serves. Every static field of detsim that depends on the project, its options or its
 * results must register here. {@code StaticStateTest} checks that.
 */
public final class PerBuild {
    private static final List<Runnable> RESETS = new CopyOnWriteArrayList<>();
    private static final List<Condition> CONDITIONS = new CopyOnWriteArrayList<>();

    private record Condition(String subject, BooleanSupplier isUpToDate) {
    }

    private PerBuild() {
    }

    /** Returns a thread-safe map that each build finds empty. */
    public static <K, V> Map<K, V> map() {
        Map<K, V> map = new ConcurrentHashMap<>();
        atEnd(map::clear);
        return map;
    }

    /** Returns a thread-safe set that each build finds empty. */
    public static <E> Set<E> set() {
        Set<E> set = ConcurrentHashMap.newKeySet();
        atEnd(set::clear);
        return set;
    }

    /** Registers what to do after each build. */
    public static void atEnd(Runnable reset) {
        RESETS.add(reset);
    }

    /** Registers a condition without which this JVM must serve no further build. The subject names what may change. */
    public static void require(String subject, BooleanSupplier isUpToDate) {
        CONDITIONS.add(new Condition(subject, isUpToDate));
    }

    /** Describes the first condition that no longer holds. */
    public static Optional<String> change() {
        return CONDITIONS.stream().filter(condition -> !condition.isUpToDate().getAsBoolean()).findFirst()
                .map(condition -> condition.subject() + " has changed");
    }

    /** Resets all registered state. No simulation may be running. */
    public static void end() {
        RESETS.forEach(Runnable::run);
    }
}
