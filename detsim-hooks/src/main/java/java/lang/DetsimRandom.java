package java.lang;

import jdk.internal.misc.Unsafe;

/** The streams of random numbers for code that gives no seed, one for each purpose. */
public final class DetsimRandom {
    /** Seeds of {@code java.util.Random}. */
    public static final int RANDOM = 0;
    /** Seeds of generators that share a static seeder: {@code SplittableRandom} and its family. */
    public static final int SEEDER = 1;
    /** {@code SecureRandom}, and all that stands on it: UUIDs, names of temporary files, keys. */
    public static final int SECURE = 2;
    /** {@code Math.random}. */
    public static final int MATH = 3;
    /** {@code Collections.shuffle} without a generator. */
    public static final int SHUFFLE = 4;
    /** How many accesses a thread makes before others may run. */
    public static final int ACCESSES = 5;
    /** How many purposes there are. */
    public static final int PURPOSES = 6;

    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long SEED = U.objectFieldOffset(Thread.class, "threadLocalRandomSeed");
    private static final long PROBE = U.objectFieldOffset(Thread.class, "threadLocalRandomProbe");
    private static final long SECONDARY = U.objectFieldOffset(Thread.class, "threadLocalRandomSecondarySeed");

    private DetsimRandom() {
    }

    /** The saved state of a thread's {@code ThreadLocalRandom}, which work that a JVM does once must not advance. */
    public static final class SavedState {
        private long seed;
        private int secondary;

        /** Saves the thread's state. */
        public void save(Thread thread) {
            seed = U.getLong(thread, SEED);
            secondary = U.getInt(thread, SECONDARY);
        }

        /** Gives the thread the saved state. */
        public void restore(Thread thread) {
            U.putLong(thread, SEED, seed);
            U.putInt(thread, SECONDARY, secondary);
        }
    }

    /** Returns a number that changes whenever a thread takes a value from its {@code ThreadLocalRandom}. */
    public static long stateOf(Thread thread) {
        return U.getLong(thread, SEED);
    }

    /** Gives a new thread the state of its {@code ThreadLocalRandom}, so that nothing is initialised lazily. */
    public static void seed(Thread thread, long seed) {
        U.putLong(thread, SEED, seed);
        U.putInt(thread, PROBE, (int) (seed >>> 32) | 1);
        U.putInt(thread, SECONDARY, (int) seed | 1);
    }
}
