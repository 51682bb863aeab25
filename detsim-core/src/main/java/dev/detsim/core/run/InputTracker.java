package dev.detsim.core.run;

import dev.detsim.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Tells a daemon which inputs each run has used. It needs an open {@link ProjectScope}. */
public final class InputTracker {
    private static final ScopedValue<List<Optional<Usage>>> WORLDS = ScopedValue.newInstance();

    private InputTracker() {
    }

    /**
     * What one world has used.
     *
     * @param effects repeats what the world has added to the coverage of the build
     */
    public record Usage(Set<Input> inputs, Runnable effects) {
    }

    /**
     * A finished run.
     *
     * @param usage empty unless it was exactly one world in this JVM, which has used no real server
     */
    public record Tracked(RunResult result, Optional<Usage> usage) {
    }

    /**
     * Starts to record the inputs of all worlds.
     *
     * @param endsWithWorld gets each class of the project that runs outside of a simulated process, on the calling thread. It returns
     *                      whether the result ends with the caller's world
     */
    public static void start(Predicate<Input> endsWithWorld) {
        WorldInputs.listen(endsWithWorld);
    }

    /** Makes a run on the calling thread. */
    public static Tracked track(Supplier<RunResult> run) {
        var worlds = new ArrayList<Optional<Usage>>();
        var result = ScopedValue.where(WORLDS, worlds).call(run::get);
        return new Tracked(result, worlds.size() == 1 ? worlds.getFirst() : Optional.empty());
    }

    static void ended(Set<Input> inputs, Runnable effects, boolean hasLeftSimulation) {
        if (WORLDS.isBound()) {
            WORLDS.get().add(hasLeftSimulation ? Optional.empty() : Optional.of(new Usage(inputs, effects)));
        }
    }

    /** Returns whether the calling thread works for a world. */
    public static boolean isInWorld() {
        return DetsimInputs.current() != null;
    }

    /** Adds an input of that world. Call it in real mode. */
    public static void add(Input input) {
        WorldInputs.add(input);
    }

    /** Returns whether all worlds share the static fields of the class with this binary name. */
    public static boolean isShared(String name) {
        return DetsimClasses.kept != null && DetsimClasses.kept.test(name.replace('.', '/'));
    }

    /** Returns a checksum of the rewritten code of a class of the project. */
    public static String rewrittenVersion(Class<?> type) {
        return Objects.requireNonNull(DetsimProject.agent).versionOf(type.getName());
    }

    /** Returns whether the running build has a method whose use cannot be recorded. */
    public static boolean hasMissedCode() {
        return Objects.requireNonNull(DetsimProject.agent).hasMissedCode();
    }
}
