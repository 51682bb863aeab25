package dev.detsim.tests.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.security.DrbgParameters;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Seeds and parameters of {@code SecureRandom}. */
class SecureRandomTwinsTest {
    private static final List<String> ALGORITHMS = List.of("DRBG", "SHA1PRNG");

    /** The bytes must repeat for a seed, which the note checks, and must not all be zero. */
    private static void assertRandom(Seen seen, byte[] bytes) {
        assertThat(bytes).hasSize(16).isNotEqualTo(new byte[16]);
        seen.note(HexFormat.of().formatHex(bytes));
    }

    @TwinTest(seeds = 2)
    void staticSeed(Seen seen) {
        assertRandom(seen, SecureRandom.getSeed(16));
        assertThat(SecureRandom.getSeed(0)).isEmpty();
        seen.outcome(() -> SecureRandom.getSeed(-1));
    }

    @TwinTest(seeds = 2)
    void generatedSeeds(Seen seen) throws Exception {
        assertRandom(seen, new SecureRandom().generateSeed(16));
        for (String algorithm : ALGORITHMS) {
            assertRandom(seen, SecureRandom.getInstance(algorithm).generateSeed(16));
        }
    }

    @TwinTest(seeds = 1)
    void generatingASeedDoesNotSeedTheGenerator(Seen seen) throws Exception {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        seen.note(Arrays.toString(random.generateSeed(4)));
        random.setSeed(7);
        seen.answer(random.nextLong());
    }

    @TwinTest(seeds = 1)
    void ownGeneratorMakesItsOwnSeeds(Seen seen) {
        seen.answer(Arrays.toString(new Sevens().generateSeed(3)));
    }

    @TwinTest(seeds = 1)
    void invalidArguments(Seen seen) {
        SecureRandom random = new SecureRandom();
        seen.outcome(() -> random.generateSeed(-1));
        seen.outcome(() -> random.setSeed(null));
        seen.outcome(() -> random.nextBytes(null));
    }

    @TwinTest(seeds = 1)
    void parametersOfDrbg(Seen seen) throws Exception {
        for (DrbgParameters.Capability capability : DrbgParameters.Capability.values()) {
            SecureRandom random = SecureRandom.getInstance("DRBG", DrbgParameters.instantiation(128, capability, null));
            byte[] bytes = new byte[16];
            seen.outcome(() -> random.nextBytes(bytes, DrbgParameters.nextBytes(-1, false, new byte[3])));
            seen.outcome(() -> random.nextBytes(bytes, DrbgParameters.nextBytes(256, false, null)));
            seen.outcome(() -> random.nextBytes(bytes, DrbgParameters.nextBytes(128, true, null)));
            seen.outcome(() -> random.nextBytes(bytes, DrbgParameters.reseed(false, null)));
            assertRandom(seen, bytes);
        }
    }

    @TwinTest(seeds = 2)
    void reseeding(Seen seen) throws Exception {
        for (String algorithm : ALGORITHMS) {
            SecureRandom random = SecureRandom.getInstance(algorithm);
            seen.outcome(random::reseed);
            seen.note(random.nextLong());
        }
    }

    @SuppressWarnings("serial")
    private static final class Sevens extends SecureRandom {
        Sevens() {
            super(new SecureRandomSpi() {
                @Override
                protected void engineSetSeed(byte[] seed) {
                    throw new UnsupportedOperationException();
                }

                @Override
                protected void engineNextBytes(byte[] bytes) {
                    Arrays.fill(bytes, (byte) 7);
                }

                @Override
                protected byte[] engineGenerateSeed(int length) {
                    byte[] seed = new byte[length];
                    engineNextBytes(seed);
                    return seed;
                }
            }, null);
        }
    }
}
