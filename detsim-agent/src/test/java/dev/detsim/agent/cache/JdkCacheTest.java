package dev.detsim.agent.cache;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.ClassFileReader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkCacheTest {
    private static final byte[] ORIGINAL = requireNonNull(ClassFileReader.read(Runnable.class));
    private static final byte[] OTHER = requireNonNull(ClassFileReader.read(Comparable.class));
    private static final JdkClass UNCHANGED = JdkClass.of(ORIGINAL, null);

    @TempDir
    private Path directory;

    private JdkCache open(boolean hasRaceHooks) {
        return open(hasRaceHooks, Linking.DEFAULT_ARCHIVE);
    }

    private JdkCache open(boolean hasRaceHooks, Linking linking) {
        var plain = new CacheFile(directory.resolve("file"), "key", _ -> {});
        var cache =
                hasRaceHooks ? new JdkCache(new CacheFile(directory.resolve("races"), "key", _ -> {}), plain, linking)
                        : new JdkCache(plain, null, linking);
        cache.refresh();
        return cache;
    }

    private void store(String name, JdkClass made) {
        JdkCache cache = open(false);
        cache.put(name, made, made);
        cache.store();
    }

    private JdkClass stored(boolean hasRaceHooks, String name) {
        return requireNonNull(open(hasRaceHooks).get(name));
    }

    @Test
    void aJvmWithRaceHooksStoresBothForms() {
        JdkCache cache = open(true);
        cache.put("a/A", JdkClass.of(ORIGINAL, new byte[] {4}), JdkClass.of(ORIGINAL, new byte[] {5, 6}));
        cache.putStartupClasses(List.of("a/A"));
        cache.putHashes(new long[] {1, 2});

        assertThat(stored(false, "a/A").rewritten()).containsExactly(4);
        assertThat(stored(true, "a/A").rewritten()).containsExactly(5, 6);
        assertThat(List.of(open(false), open(true))).allSatisfy(next -> {
            assertThat(next.hasStartupClasses()).isTrue();
            assertThat(next.hashes()).containsExactly(1, 2);
            assertThat(next.size()).isOne();
        });
    }

    /** Each JVM keeps its whole file on the heap. */
    @Test
    void neitherFileHasTheOtherForm() {
        int size = 10_000;
        JdkCache cache = open(true);
        cache.put("a/A", JdkClass.of(ORIGINAL, new byte[size]), JdkClass.of(ORIGINAL, new byte[size]));
        cache.store();

        assertThat(directory.toFile().listFiles()).hasSize(2).allMatch(file -> file.length() / size == 1);
    }

    @Test
    void aJvmWithRaceHooksGetsNoClassThatLacksThem() {
        store("a/A", UNCHANGED);
        open(false).putStartupClasses(List.of("a/A"));

        assertThat(open(true).get("a/A")).isNull();
        assertThat(open(true).hasStartupClasses()).isFalse();
    }

    @Test
    void onlyTheSameBytesAreTheOriginal() {
        JdkClass changed = JdkClass.of(ORIGINAL, new byte[] {4});
        store("a/Changed", changed);
        store("a/Unchanged", UNCHANGED);
        byte[] flipped = ORIGINAL.clone();
        flipped[flipped.length - 1]++;

        assertThat(List.of(stored(false, "a/Changed"), stored(false, "a/Unchanged")))
                .allMatch(each -> each.isOriginal(ORIGINAL)).noneMatch(each -> each.isOriginal(flipped))
                .map(JdkClass::isChanged).containsExactly(true, false);
        assertThat(stored(false, "a/Changed").hasOriginalCode(ORIGINAL)).isTrue();
        assertThat(stored(false, "a/Changed").hasOriginalCode(OTHER)).isFalse();
    }

    @Test
    void aClassThatAnotherJvmHasStoredMeanwhileIsNotStoredAgain() {
        JdkCache late = open(false);
        late.put("a/A", UNCHANGED, UNCHANGED);
        store("a/A", UNCHANGED);
        long length = directory.resolve("file").toFile().length();

        late.store();

        assertThat(directory.resolve("file")).hasSize(length);
    }

    @Test
    void eachKindOfLinkingHasItsOwnStartupClasses() {
        store("a/A", UNCHANGED);
        open(false, Linking.NO_ARCHIVE).putStartupClasses(List.of("a/A"));

        assertThat(Linking.values()).filteredOn(linking -> open(false, linking).hasStartupClasses())
                .containsExactly(Linking.NO_ARCHIVE);
        assertThat(open(false).size()).isOne();
    }

    @Test
    void aLostStartupClassIsNoticed() {
        store("a/A", UNCHANGED);
        open(false).putStartupClasses(List.of("a/A", "a/Lost"));

        assertThat(open(false).hasStartupClasses()).isFalse();
    }
}
