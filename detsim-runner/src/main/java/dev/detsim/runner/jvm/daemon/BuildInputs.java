package dev.detsim.runner.jvm.daemon;

import dev.detsim.core.run.Input;
import dev.detsim.core.run.InputTracker;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Decides which runs of one build depend on each use of an input. That is usually the world that uses it. However, work that the JVM does
 * only once serves later worlds too, which then show no use of their own.
 */
final class BuildInputs {
    private final Readers readers;
    private final InputVersions versions;
    private final Set<Input> ofAllRuns = ConcurrentHashMap.newKeySet();
    /** The code that each shared static initializer has run, by the declarations of its class. */
    private final Map<Input, Set<Input>> ofInitializers = new ConcurrentHashMap<>();
    private final Map<Input, List<Input>> reached = new HashMap<>();

    BuildInputs(Readers readers, InputVersions versions) {
        this.readers = readers;
        this.versions = versions;
    }

    InputVersions versions() {
        return versions;
    }

    /** Notes that a class runs outside of a simulated process. Returns whether the caller's world need not report it again. */
    boolean runs(Input code) {
        return ofAllRuns.contains(code) || add(code, readers.keeperOfCode()) instanceof Readers.Keeper.World;
    }

    /** Notes that the calling thread reads a file or a directory. Outside of worlds, class files only serve to find and describe tests. */
    void reads(Input file) {
        if (!ofAllRuns.contains(file) && (InputTracker.isInWorld() || !file.name().endsWith(".class"))
                && !(add(file, readers.keeperOfFile()) instanceof Readers.Keeper.None)) {
            var _ = versions.of(file);
        }
    }

    private Readers.Keeper add(Input input, Readers.Keeper keeper) {
        switch (keeper) {
            case Readers.Keeper.None _ -> {
            }
            case Readers.Keeper.World _ -> InputTracker.add(input);
            case Readers.Keeper.Initializer(String type) -> ofInitializers
                    .computeIfAbsent(new Input(Input.Kind.DECLARATIONS, type), _ -> ConcurrentHashMap.newKeySet())
                    .add(input);
            case Readers.Keeper.Jvm _ -> ofAllRuns.add(input);
        }
        return keeper;
    }

    /** Returns all inputs of the runs that have used these. Call it after the last of them. */
    Set<Input> complete(Set<Input> used) {
        var all = new HashSet<>(used);
        all.addAll(ofAllRuns);
        var open = new ArrayDeque<>(all);
        while (!open.isEmpty()) {
            reachedThrough(open.remove()).filter(all::add).forEach(open::add);
        }
        return all;
    }

    /** A later test of the same build can still run an initializer, so its code must not be cached. */
    private Stream<Input> reachedThrough(Input input) {
        return Stream.concat(reached.computeIfAbsent(input, _ -> versions.reachedThrough(input).toList()).stream(),
                ofInitializers.getOrDefault(input, Set.of()).stream());
    }
}
