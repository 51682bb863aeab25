package dev.detsim.tests.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.TwinTest;
import java.security.SecureRandom;
import java.security.SecureRandomSpi;
import java.util.Arrays;
import java.util.HexFormat;
import javax.crypto.KeyGenerator;

/** Generators of {@code java.security} that a program has seeded so that they repeat themselves. */
class SeededTwinTest {
    /** Gives what it was given. */
    private static final class Echo extends SecureRandomSpi {
        private static final long serialVersionUID = 1L;
        private byte last = 7;

        @Override
        protected void engineSetSeed(byte[] seed) {
            last = seed[seed.length - 1];
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            Arrays.fill(bytes, last);
        }

        @Override
        protected byte[] engineGenerateSeed(int length) {
            return new byte[length];
        }
    }

    private static final class EchoRandom extends SecureRandom {
        private static final long serialVersionUID = 1L;

        EchoRandom() {
            super(new Echo(), null);
        }
    }

    private static String key(String seed) throws Exception {
        SecureRandom random = SecureRandom.getInstance("SHA1PRNG");
        random.setSeed(HexFormat.of().parseHex(seed));
        KeyGenerator keys = KeyGenerator.getInstance("AES");
        keys.init(128, random);
        return HexFormat.of().formatHex(keys.generateKey().getEncoded());
    }

    /** What both sides of a connection compute from a password. */
    @TwinTest
    void sameSeedIsTheSameKey() throws Exception {
        assertThat(key("0102")).isEqualTo(key("0102")).isEqualTo("cdf8db8ec212e214f8aa7ee3ed962a7d")
                .isNotEqualTo(key("0103"));
    }

    @TwinTest
    void seedAfterTheFirstUseOnlyAdds() throws Exception {
        SecureRandom one = SecureRandom.getInstance("SHA1PRNG");
        SecureRandom other = SecureRandom.getInstance("SHA1PRNG");
        assertThat(one.nextLong()).isNotEqualTo(other.nextLong());
        one.setSeed(3);
        other.setSeed(3);
        assertThat(one.nextLong()).isNotEqualTo(other.nextLong());
    }

    @TwinTest
    void ownGeneratorIsAsked() {
        SecureRandom random = new EchoRandom();
        assertThat(random.nextInt()).isEqualTo(0x07070707);
        random.setSeed(new byte[] {1, 2});
        assertThat(random.nextInt()).isEqualTo(0x02020202);
    }
}
