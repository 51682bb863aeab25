package dev.detsim.core.run;

import dev.detsim.core.build.PerBuild;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Where the classes that were loaded say {@code sometimes}, {@code reachable} and {@code always} to {@link dev.detsim.api.Detsim}: runs
 * count only those that they come to. Each is known by the name of its counter, such as {@code sometimes a full batch}.
 */
public final class AssertionPlaces {
    private static final Map<String, StackTraceElement> OF_OTHERS = PerBuild.map();
    private static final Set<String> SHOWN = PerBuild.set();

    private AssertionPlaces() {
    }

    /** All that are known in this JVM. */
    public static Map<String, StackTraceElement> all() {
        Map<String, StackTraceElement> all = new TreeMap<>(OF_OTHERS);
        if (Agents.isPresent()) {
            all.putAll(Loaded.places());
        }
        return Collections.unmodifiableMap(all);
    }

    /** Adds those of another JVM, which runs worlds for this one. */
    public static void learn(Map<String, StackTraceElement> places) {
        OF_OTHERS.putAll(places);
    }

    /** Notes what runs have shown: conditions that were true, and places that they came to. */
    public static void show(Collection<String> names) {
        SHOWN.addAll(names);
    }

    /** What no run of this JVM, and none that was run for it, has shown yet. */
    public static List<String> missing() {
        return all().keySet().stream().filter(name -> !SHOWN.contains(name)).toList();
    }

    /** Apart, for the hooks are there only with the agent. */
    private static final class Loaded {
        static Map<String, StackTraceElement> places() {
            return DetsimClasses.assertions;
        }
    }
}
