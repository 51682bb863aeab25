package dev.detsim.runner.jvm.daemon;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Input;
import dev.detsim.core.run.InputTracker;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.jvm.Codec;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The passing runs that a daemon remembers of one test, and all inputs that any of them has used. It is thread-safe. */
public final class KnownSeeds {
    /** Runs with more events keep only their thread switches, by which the race detector chooses seeds. */
    public static final int KEPT_EVENTS = 4096;

    /** The number of bytes that the results of the running build may still take. */
    private final AtomicLong room;
    private final Map<RunOptions, Kept> runs = new HashMap<>();
    /** The numbers of the inputs of earlier builds' runs. */
    private final BitSet inputs = new BitSet();
    private final Set<Input> newInputs = new HashSet<>();
    private @Nullable First first;
    /** Whether the first seed has run in this build. */
    private boolean isConfirmed;
    private int reusable;

    private record First(RunOptions options, long hash) {
    }

    /** A result is encoded, so that it cannot refer to a class of the project. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    private record Kept(long hash, byte[] result, Runnable effects) {
    }

    /** Unlike a bare result, a message keeps its outline in the {@link Codec}. */
    private record Message(RunResult run) {
    }

    KnownSeeds(AtomicLong room) {
        this.room = room;
    }

    /** Takes the run of the test's first seed. The other seeds keep their results only if it has repeated that of the last build. */
    public synchronized void confirm(RunOptions options, InputTracker.Tracked run) {
        var now = new First(options, run.result().hash());
        if (first != null && (!now.equals(first) || run.usage().isEmpty())) {
            forget();
        }
        reusable = first == null ? 0
                : (int) runs.keySet().stream().filter(other -> other.races().equals(options.races())).count();
        run.usage().ifPresent(usage -> {
            first = now;
            isConfirmed = true;
            newInputs.addAll(usage.inputs());
        });
    }

    /** Returns whether any run is remembered. */
    public synchronized boolean hasRuns() {
        return !runs.isEmpty();
    }

    /** Returns the number of further seeds that had a result when the first seed ended. */
    public synchronized int reusable() {
        return isConfirmed ? reusable : 0;
    }

    /** Returns the result of an earlier run with these options, and adds that run's coverage to the build. */
    public Optional<RunResult> reuse(RunOptions options) {
        Kept kept;
        synchronized (this) {
            kept = isConfirmed ? runs.get(options) : null;
        }
        try {
            if (kept != null && Codec.decoded(kept.result) instanceof Message(var run)) {
                kept.effects.run();
                return Optional.of(run.withStatus(RunStatus.REUSED));
            }
        } catch (IOException | ClassNotFoundException unreadable) {
            // The seed runs again.
        }
        return Optional.empty();
    }

    /** Remembers a passing run. */
    public void add(RunOptions options, RunResult run, InputTracker.Usage usage) {
        var recording = run.recording();
        try {
            byte[] result = room.get() <= 0 ? null : Codec.encoded(
                    new Message(run.withRecording(recording.with(recording.folds().outline().summary(KEPT_EVENTS)))));
            if (result != null && room.addAndGet(-result.length) > 0) {
                synchronized (this) {
                    runs.put(options, new Kept(run.hash(), result, usage.effects()));
                    newInputs.addAll(usage.inputs());
                }
            }
        } catch (IOException notEncodable) {
            // The seed runs again.
        }
    }

    /** Remembers a passing run whose inputs were not recorded, if it has repeated the known run that has the {@code original} options. */
    public void addRepetition(RunOptions options, RunResult run, RunOptions original) {
        if (hasRun(original, run.hash())) {
            add(options, run, new InputTracker.Usage(Set.of(), () -> {}));
        }
    }

    private synchronized boolean hasRun(RunOptions options, long hash) {
        Kept kept = runs.get(options);
        return isConfirmed && (new First(options, hash).equals(first) || (kept != null && kept.hash == hash));
    }

    /** Drops all results. */
    synchronized void forget() {
        runs.clear();
        inputs.clear();
        first = null;
        isConfirmed = false;
    }

    synchronized BitSet inputs() {
        return (BitSet) inputs.clone();
    }

    synchronized boolean dependsOn(int input) {
        return inputs.get(input);
    }

    /** Returns the inputs that the runs of this build have reported. */
    synchronized Set<Input> newInputs() {
        return Set.copyOf(newInputs);
    }

    /** Replaces the {@link #newInputs} by the numbers of all inputs that they stand for. */
    synchronized void settle(BitSet numbers) {
        inputs.or(numbers);
        newInputs.clear();
    }

    /** Ends a build, and returns whether later ones can use the results. */
    synchronized boolean endBuild() {
        isConfirmed = false;
        return first != null && !runs.isEmpty() && newInputs.isEmpty();
    }

    synchronized long bytes() {
        return runs.values().stream().mapToLong(kept -> kept.result.length).sum();
    }
}
