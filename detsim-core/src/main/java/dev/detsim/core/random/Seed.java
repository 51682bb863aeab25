package dev.detsim.core.random;

import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The key of a run, or one that is derived from it, as the parts of a world get it. A plain test class gets only one seed if its first run has
 * taken nothing from that seed. Each way to obtain a value here therefore names its {@link SeedInput}, and records it.
 *
 * <p>{@code SeedBoundaryTest} lists the classes that may use the key in any other way, and why a program cannot notice that.
 */
public final class Seed {
    private final long key;
    private final Seed root;
    private @Nullable Recorder recorder;

    /** Hears of each value that is taken from a seed. */
    public interface Recorder {
        /** Notes an input. {@code hashed} is the class of an object that gets its identity hash code, and otherwise null. */
        void read(SeedInput input, @Nullable Class<?> hashed);
    }

    /** Creates the seed of a run with this key. */
    public Seed(long key) {
        this.key = key;
        root = this;
    }

    private Seed(long key, Seed root) {
        this.key = key;
        this.root = root;
    }

    /** Sets the recorder of the whole run. A run without one pays nothing for recording. */
    public void recordTo(Recorder reads) {
        root.recorder = reads;
    }

    /** Returns a seed whose key is a function of this one's. */
    public Seed derive(LongUnaryOperator function) {
        return new Seed(function.applyAsLong(key), root);
    }

    /** Returns the key, for a value that the program is about to see. */
    public long read(SeedInput input) {
        record(input, null);
        return key;
    }

    /** Returns the key, for the identity hash code of an object of this class. */
    public long readForHash(Class<?> type) {
        record(SeedInput.HASH_ORDER, type);
        return key;
    }

    /** Chooses a value once, and records each use of it. */
    public <T> Supplier<T> choose(SeedInput input, LongFunction<T> choice) {
        T value = choice.apply(key);
        return () -> {
            record(input, null);
            return value;
        };
    }

    /** Returns the stream of a purpose, and records each number that is taken from it. */
    public Draws draws(String purpose, SeedInput input) {
        return new Draws(Draws.key(key, purpose), root.recorder == null ? null : () -> record(input, null));
    }

    /** Returns the key without a record, for the timing and order of threads. A program can notice those only by a clock or a second thread. */
    public long forTiming() {
        return key;
    }

    private void record(SeedInput input, @Nullable Class<?> hashed) {
        Recorder reads = root.recorder;
        if (reads != null) {
            reads.read(input, hashed);
        }
    }
}
