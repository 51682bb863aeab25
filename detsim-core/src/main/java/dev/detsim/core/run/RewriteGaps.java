package dev.detsim.core.run;

import dev.detsim.core.build.PerBuild;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The agent's notes on loaded code that is simulated less closely than usual, mostly because it lacks scheduling points. Each note is a
 * sentence with {@code %s}, a line break, and the class or method that belongs in its place.
 */
public final class RewriteGaps {
    private static final Set<String> OF_OTHERS = PerBuild.set();

    private RewriteGaps() {
    }

    /** Returns the notes of this JVM and of those that run seeds for it, sorted. */
    public static List<String> all() {
        Set<String> all = new TreeSet<>(OF_OTHERS);
        all.addAll(own());
        return List.copyOf(all);
    }

    /** Returns the number of this JVM's own notes. It only grows. */
    public static int count() {
        return own().size();
    }

    /** Adds the notes of another JVM, which runs seeds for this one. */
    public static void learn(Collection<String> notes) {
        OF_OTHERS.addAll(notes);
    }

    private static Set<String> own() {
        return Agents.isPresent() ? Loaded.notes() : Set.of();
    }

    /** A separate class, because the hooks exist only once the agent has started. */
    private static final class Loaded {
        static Set<String> notes() {
            return DetsimClasses.gaps;
        }
    }
}
