package dev.detsim.programs;

import com.github.luben.zstd.Zstd;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;
import org.conscrypt.Conscrypt;
import org.xerial.snappy.Snappy;

/** Three threads with the native libraries that compress and add up: Zstandard, Snappy, LZ4, xxHash, and Conscrypt's digests. */
public final class CompressionProgram implements Program {
    private static final int LENGTH = 10_000;

    @Override
    public String run(long seed) throws Exception {
        Locale.setDefault(Locale.ROOT); // Conscrypt finds no library in Turkish, in which some worlds are
        return Crew.all(3, member -> sums(text(new Random(seed + member)))).toString();
    }

    /** Half of it is easy to compress. */
    private static byte[] text(Random random) {
        byte[] text = new byte[LENGTH];
        random.nextBytes(text);
        Arrays.fill(text, LENGTH / 2, LENGTH, (byte) 'x');
        return text;
    }

    private static List<String> sums(byte[] text) throws IOException, GeneralSecurityException {
        byte[] zstd = Zstd.compress(text);
        byte[] snappy = Snappy.compress(text);
        LZ4Factory lz4 = LZ4Factory.nativeInstance();
        byte[] lz = lz4.fastCompressor().compress(text);
        check(text, Zstd.decompress(zstd, text.length), Snappy.uncompress(snappy),
                lz4.fastDecompressor().decompress(lz, text.length));
        int hash = XXHashFactory.nativeInstance().hash32().hash(text, 0, text.length, 1);
        byte[] digest = MessageDigest.getInstance("SHA-256", Conscrypt.newProvider()).digest(text);
        return List.of(zstd.length + "/" + snappy.length + "/" + lz.length, Integer.toHexString(hash),
                HexFormat.of().formatHex(digest, 0, 8));
    }

    private static void check(byte[] text, byte[]... restored) {
        for (byte[] each : restored) {
            if (!Arrays.equals(text, each)) {
                throw new AssertionError("what was compressed came back as something else");
            }
        }
    }
}
