package dev.detsim.runner.jvm.daemon;

import dev.detsim.core.run.Input;
import dev.detsim.core.run.InputTracker;
import dev.detsim.runner.common.Subject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The passing seeds of a daemon's earlier builds. A test keeps them while all of their inputs keep their versions. Each input has one number
 * and one version for all tests, so a new version drops every test that has used the old one.
 */
public final class SeedMemory {
    /** Maximum size of all results, in bytes. The tests that have run least recently are evicted. */
    private static final long LARGEST = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);
    /** Null unless this JVM is a daemon. */
    private static volatile @Nullable SeedMemory instance;

    private final Readers readers;
    /** By their {@link SubjectKey}, the most recently used last. */
    private final LinkedHashMap<String, KnownSeeds> tests = new LinkedHashMap<>();
    private final Map<Input, Integer> numbers = new HashMap<>();
    private final List<Input> inputs = new ArrayList<>();
    private final List<String> versions = new ArrayList<>();
    private final Map<String, ClassSummary> summaries = new ConcurrentHashMap<>();
    private final AtomicLong room = new AtomicLong();
    private Set<String> packages = Set.of();
    private BooleanSupplier hasSameClasses = () -> false;
    /** Null between two builds. */
    private volatile @Nullable BuildInputs build;

    private SeedMemory(Readers readers) {
        this.readers = readers;
    }

    /** Makes this JVM remember seeds. */
    static SeedMemory start(Readers readers) {
        var memory = new SeedMemory(readers);
        InputTracker.start(memory::runs);
        // The listeners also run while a class is loaded, and must then find their own classes ready.
        var _ = Readers.Keeper.class.getPermittedSubclasses();
        var _ = readers.keeperOfCode();
        var _ = readers.keeperOfFile();
        var _ = new InputVersions(Set.of(), Map.of()).of(new Input(Input.Kind.FILE, ""));
        instance = memory;
        return memory;
    }

    /** Returns the seeds of a test whose inputs have not changed; empty if this JVM cannot remember them. */
    public static Optional<KnownSeeds> of(Subject subject) {
        var memory = instance;
        var build = memory == null ? null : memory.build;
        return memory == null || build == null ? Optional.empty()
                : SubjectKey.of(subject).map(key -> memory.current(key, build));
    }

    /** Rewritten code comes last, so that no class is loaded for a test that has changed anyway. */
    private synchronized KnownSeeds current(String key, BuildInputs build) {
        var seeds = tests.computeIfAbsent(key, _ -> new KnownSeeds(room));
        tests.putLast(key, seeds);
        var _ = seeds.inputs().stream().mapToObj(inputs::get).sorted(Comparator.comparing(Input::kind))
                .allMatch(input -> seeds.dependsOn(update(input, build.versions().of(input))));
        return seeds;
    }

    /** Sets the version of an input, and returns its number. */
    private int update(Input input, String version) {
        int number = numbers.computeIfAbsent(input, _ -> inputs.size());
        if (number == inputs.size()) {
            inputs.add(input);
            versions.add(version);
        } else if (!versions.set(number, version).equals(version)) {
            tests.values().stream().filter(seeds -> seeds.dependsOn(number)).forEach(KnownSeeds::forget);
        }
        return number;
    }

    /** Notes that the calling thread reads a file or a directory. */
    void reads(Input file) {
        var own = build;
        if (own != null) {
            own.reads(file);
        }
    }

    private boolean runs(Input code) {
        var own = build;
        return own == null || own.runs(code);
    }

    /**
     * Starts a build. A new package drops all results, because a run may have looked for a class in it.
     *
     * @param hasSameClasses tests whether the project's class files are still those of the build's start
     */
    synchronized void beginBuild(Set<String> own, BooleanSupplier hasSameClasses) {
        if (!packages.equals(own)) {
            tests.clear();
            summaries.clear();
        }
        packages = own;
        this.hasSameClasses = hasSameClasses;
        room.set(LARGEST);
        build = new BuildInputs(readers, new InputVersions(own, summaries));
    }

    /** Records the versions of all inputs of the runs so far. Call it before the build ends, after which users edit files. */
    public static void settle() {
        var memory = instance;
        var build = memory == null ? null : memory.build;
        if (memory != null && build != null) {
            memory.settle(build);
        }
    }

    private synchronized void settle(BuildInputs own) {
        var ran = tests.values().stream().filter(seeds -> seeds.hasRuns() && !seeds.newInputs().isEmpty()).toList();
        var isUnstable = new HashMap<Input, Boolean>();
        for (var seeds : ran) {
            var used = own.complete(seeds.newInputs());
            var numbered = new BitSet();
            used.forEach(input -> numbered.set(update(input, own.versions().of(input))));
            seeds.settle(numbered);
            if (used.stream().anyMatch(input -> isUnstable.computeIfAbsent(input, _ -> isUnstable(input, own)))) {
                seeds.forget();
            }
        }
        if (InputTracker.hasMissedCode() || !hasSameClasses.getAsBoolean()) {
            ran.forEach(KnownSeeds::forget);
        }
    }

    /** The static fields of a shared class let one seed change the result of another. */
    private static boolean isUnstable(Input input, BuildInputs own) {
        return input.kind() == Input.Kind.DECLARATIONS ? InputTracker.isShared(input.name())
                : own.versions().hasChangedSince(input);
    }

    /** Ends a build. */
    synchronized void endBuild() {
        build = null;
        tests.values().removeIf(seeds -> !seeds.endBuild());
        for (long size = tests.values().stream().mapToLong(KnownSeeds::bytes).sum(); size > LARGEST;) {
            size -= tests.pollFirstEntry().getValue().bytes();
        }
    }
}
