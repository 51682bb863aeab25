package dev.detsim.agent.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CacheFormatTest {
    private static final byte[] ORIGINAL = {1, 2, 3};
    private static final byte[] REWRITTEN = {4, 5, 6, 7};
    private static final byte[] FILE = CacheFormat.write("key", new TreeMap<>(Map.of(
            "a/A", CacheFormat.Rewritten.of(new byte[] {9}, 1, new byte[] {8, 8}),
            "a/B", CacheFormat.Rewritten.of(ORIGINAL, 2, REWRITTEN))),
            LongStream.of(JdkCache.identity("a/D", ORIGINAL), JdkCache.identity("a/C", ORIGINAL)).sorted().toArray(),
            new long[] {1, 2});

    @Test
    void whatWasWrittenIsRead() throws IOException {
        JdkCache cache = CacheFormat.read("key", FILE).orElseThrow();
        assertThat(cache.size()).isEqualTo(2);
        assertThat(cache.rewritten("a/A")).containsExactly(8, 8);
        assertThat(cache.rewritten("a/B")).containsExactly(REWRITTEN);
        assertThat(cache.knows("a/C")).isFalse();
        assertThat(cache.hashes()).containsExactly(1, 2);
    }

    @Test
    void onlyTheSameBytesAreTheOriginal() throws IOException {
        JdkCache cache = CacheFormat.read("key", FILE).orElseThrow();
        assertThat(cache.isOriginal("a/B", ORIGINAL)).isTrue();
        assertThat(cache.isOriginal("a/B", new byte[] {1, 2, 4})).isFalse();
        assertThat(cache.isOriginal("a/C", ORIGINAL)).isFalse();
    }

    @Test
    void onlyTheSameClassIsUnchanged() throws IOException {
        JdkCache cache = CacheFormat.read("key", FILE).orElseThrow();
        assertThat(cache.isUnchanged("a/C", ORIGINAL)).isTrue();
        assertThat(cache.isUnchanged("a/D", ORIGINAL)).isTrue();
        assertThat(cache.isUnchanged("a/C", REWRITTEN)).isFalse();
        assertThat(cache.isUnchanged("a/B", ORIGINAL)).isFalse();
    }

    @Test
    void anotherKeyIsStale() throws IOException {
        assertThat(CacheFormat.read("other", FILE)).isEmpty();
    }

    @Test
    void everyDamagedByteIsNoticed() throws IOException {
        for (int i = 0; i < FILE.length; i++) {
            byte[] damaged = FILE.clone();
            damaged[i] ^= 0x10;
            assertThat(CacheFormat.read("key", damaged)).as("byte %d", i).isEmpty();
        }
    }

    @Test
    void everyTruncationIsNoticed() throws IOException {
        for (int length = 0; length < FILE.length; length++) {
            assertThat(CacheFormat.read("key", Arrays.copyOf(FILE, length))).as("length %d", length).isEmpty();
        }
    }
}
