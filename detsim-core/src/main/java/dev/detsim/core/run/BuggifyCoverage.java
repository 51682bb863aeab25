package dev.detsim.core.run;

import dev.detsim.core.build.PerBuild;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Which places that call {@link dev.detsim.api.Detsim#buggify} the worlds of this JVM have come to. */
public final class BuggifyCoverage {
    private static final Set<String> REACHED = PerBuild.set();

    private BuggifyCoverage() {
    }

    /** To be called in real mode, as the set is that of the JVM. */
    static void reached(String place) {
        REACHED.add(place);
    }

    /** The places that no world has come to, of all classes that were loaded, such as {@code Cache.java:7}. */
    public static List<String> missing() {
        Set<String> missing = new TreeSet<>(Agents.isPresent() ? Loaded.places() : Set.of());
        missing.removeAll(REACHED);
        return List.copyOf(missing);
    }

    /** Apart, for the hooks are there only with the agent. */
    private static final class Loaded {
        static Set<String> places() {
            return DetsimClasses.buggifyPlaces;
        }
    }
}
