package java.lang;

import java.security.DrbgParameters;
import java.security.SecureRandom;
import java.security.SecureRandomParameters;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import jdk.internal.misc.Unsafe;

/** The hooks of generators that are used without a seed. */
public final class DetsimRandomHooks {
    private DetsimRandomHooks() {
    }

    /** {@code Random.seedUniquifier}. */
    public static long seedUniquifier() {
        return DetsimWorld.current().draw(DetsimRandom.RANDOM);
    }

    /**
     * The clock that {@code Random} mixes into its seed: the real one would show in which world a class initialiser
     * ran.
     */
    public static long salt() {
        return DetsimWorld.current() == null ? System.nanoTime() : 0;
    }

    /** {@code AtomicLong.getAndAdd} on a static seeder. */
    public static long nextSeed(AtomicLong seeder, long increment) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? seeder.getAndAdd(increment) : w.draw(DetsimRandom.SEEDER);
    }

    /** {@code AtomicInteger.addAndGet} on {@code ThreadLocalRandom.probeGenerator}. */
    public static int nextProbe(AtomicInteger generator, int increment) {
        DetsimCarrier c = carrier();
        return c == null ? generator.addAndGet(increment) : c.current.probe;
    }

    /** Contention on a table that all worlds share must not change the probe of a world's thread. */
    public static void putProbe(Unsafe unsafe, Object thread, long offset, int probe) {
        if (carrier() == null) {
            unsafe.putInt(thread, offset, probe);
        }
    }

    /** In real mode as well: the probe is the thread's. */
    private static DetsimCarrier carrier() {
        return DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.current != null
                ? c : null;
    }

    /** {@code Math.random}. */
    public static double mathRandom() {
        return (DetsimWorld.current().draw(DetsimRandom.MATH) >>> 11) * 0x1.0p-53;
    }

    /** {@code Collections.shuffle(List)}. */
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, new Random(DetsimWorld.current().draw(DetsimRandom.SHUFFLE)));
    }

    /** {@code SecureRandom.nextBytes}; a null array is left to the real method. */
    public static boolean nextBytes(SecureRandom random, byte[] bytes) {
        DetsimWorld w = DetsimWorld.current();
        if (w == null || bytes == null || Generators.repeats(random)) {
            return false;
        }
        fill(w, bytes);
        return true;
    }

    private static void fill(DetsimWorld w, byte[] bytes) {
        for (int i = 0; i < bytes.length;) {
            long bits = w.draw(DetsimRandom.SECURE);
            for (int k = 0; k < 8 && i < bytes.length; k++, bits >>>= 8) {
                bytes[i++] = (byte) bits;
            }
        }
    }

    /** Nested, so that security classes are loaded only when they are used. */
    private static final class Generators {
        private static final Unsafe U = Unsafe.getUnsafe();
        private static final long SPI = U.objectFieldOffset(SecureRandom.class, "secureRandomSpi");
        private static final long STATE = DetsimMembers.offset("sun.security.provider.SecureRandom", "state");
        private static final int SEED = 20;

        /**
         * Whether the real method gives the same for the same seeds: that of SHA1PRNG, which gets its first one here if the program has given none,
         * and of a generator that the program has written.
         */
        static boolean repeats(SecureRandom random) {
            Object spi = U.getReference(random, SPI);
            if (spi instanceof sun.security.provider.SecureRandom sha) {
                if (U.getReference(sha, STATE) == null) {
                    byte[] seed = new byte[SEED];
                    fill(DetsimWorld.current(), seed);
                    sha.engineSetSeed(seed);
                }
                return true;
            }
            return isOwn(random, spi);
        }

        /** Returns whether a DRBG accepts a request. If it does not, the JDK's method throws before it needs entropy. */
        static boolean accepts(SecureRandom random, SecureRandomParameters parameters) {
            return parameters instanceof DrbgParameters.NextBytes request
                    && random.getParameters() instanceof DrbgParameters.Instantiation offered
                    && request.getStrength() <= offered.getStrength()
                    && (!request.getPredictionResistance() || offered.getCapability().supportsPredictionResistance());
        }

        static boolean takesSeeds(SecureRandom random) {
            Object spi = U.getReference(random, SPI);
            return spi instanceof sun.security.provider.SecureRandom || isOwn(random, spi);
        }

        static boolean isOwn(SecureRandom random) {
            return isOwn(random, U.getReference(random, SPI));
        }

        /** One that comes from no provider has no algorithm. */
        private static boolean isOwn(SecureRandom random, Object spi) {
            return spi != null && spi.getClass().getClassLoader() != null && random.getAlgorithm().equals("unknown");
        }
    }

    /** {@code SecureRandom.setSeed}: mostly, a seed only adds to what is there, which is the world's. */
    public static boolean setSeed(SecureRandom random, byte[] seed) {
        return DetsimWorld.current() != null && seed != null && !Generators.takesSeeds(random);
    }

    /** {@code SecureRandom.setSeed} of a number. */
    public static boolean setLongSeed(SecureRandom random, long seed) {
        return DetsimWorld.current() != null && !Generators.takesSeeds(random);
    }

    /** Whether {@code SecureRandom.getDefaultPRNG} passes a seed on: not in a world, where it would go to a shared device. */
    public static boolean isSeeded(boolean seeded) {
        return seeded && DetsimWorld.current() == null;
    }

    /** {@code SecureRandom.nextBytes} with parameters, which DRBG alone supports. */
    public static boolean nextDrbgBytes(SecureRandom random, byte[] bytes, SecureRandomParameters parameters) {
        return DetsimMode.inWorld() && random.getAlgorithm().equals("DRBG") && Generators.accepts(random, parameters)
                && nextBytes(random, bytes);
    }

    /** {@code SecureRandom.generateSeed}. Null lets the JDK's method run, which calls a generator that the program has written. */
    public static byte[] generateSeed(SecureRandom random, int length) {
        return DetsimMode.inWorld() && !Generators.isOwn(random) ? getSeed(length) : null;
    }

    /** {@code SecureRandom.getSeed}. */
    public static byte[] getSeed(int length) {
        if (length < 0) {
            throw new IllegalArgumentException("numBytes cannot be negative");
        }
        byte[] seed = new byte[length];
        fill(DetsimWorld.current(), seed);
        return seed;
    }
}
