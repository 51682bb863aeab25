package dev.detsim.agent.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.cache.CacheFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaticsCacheTest {
    private static final String SITES = "a.Child\nrun()\tread größe #1\t7";
    private static final byte[] ORIGINAL = {1, 2, 3};
    private final Map<String, Long> fingerprints = new HashMap<>(Map.of("a/Parent", 7L));
    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;

    @BeforeEach
    void fill() {
        StaticsCache cache = open("build");
        cache.put("a/Child", ORIGINAL, Set.of("a/Parent"), fingerprints::get,
                new StaticsRewriter.Rewritten(new byte[] {4}, new byte[] {5, 6}, List.of(), SITES));
        cache.put("a/Plain", ORIGINAL, Set.of(), fingerprints::get,
                new StaticsRewriter.Rewritten(null, null, List.of(), ""));
    }

    private StaticsCache open(String digest) {
        return StaticsCache.open(directory, digest, log::add);
    }

    private StaticsCache.Entry find(byte[] classFile) {
        return open("build").find("a/Child", classFile, fingerprints::get);
    }

    /** The first JVM has not called {@code store}, as if it had been killed. */
    @Test
    void theNextJvmFindsWhatWasStored() {
        StaticsCache.Entry found = find(ORIGINAL);
        assertThat(found.classFile()).containsExactly(4);
        assertThat(found.holder()).containsExactly(5, 6);
        assertThat(found.siteNames()).isEqualTo(SITES);
        StaticsCache.Entry plain = open("build").find("a/Plain", ORIGINAL, fingerprints::get);
        assertThat(plain.classFile()).isNull();
        assertThat(log).isEmpty();
    }

    @Test
    void aRunningJvmFindsWhatAnotherHasRewrittenMeanwhile() {
        StaticsCache running = open("build");
        open("build").put("a/New", ORIGINAL, Set.of(), fingerprints::get,
                new StaticsRewriter.Rewritten(new byte[] {9}, null, List.of(), ""));
        assertThat(running.find("a/New", ORIGINAL, fingerprints::get).classFile()).containsExactly(9);
    }

    @Test
    void editsDoNotMakeTheFileGrow() throws IOException {
        List<Long> sizes = new ArrayList<>();
        for (byte edit = 0; edit < 20; edit++) {
            StaticsCache cache = open("build");
            cache.put("a/Edited", new byte[] {edit}, Set.of(), fingerprints::get,
                    new StaticsRewriter.Rewritten(new byte[100_000], null, List.of(), ""));
            cache.store();
            sizes.add(Files.size(file()));
        }
        assertThat(sizes).allMatch(size -> size < 400_000);
    }

    @Test
    void theNextJvmKnowsWhatIsInTheJarsOfTheClassPath() {
        StaticsCache cache = open("build");
        long found = cache.classPath().fingerprint("org/junit/jupiter/api/Test");
        cache.store();
        ClassPathFiles next = open("build").classPath();
        assertThat(next.fingerprint("org/junit/jupiter/api/Test")).isEqualTo(found).isNotZero();
        assertThat(next.hasChanged()).isFalse();
    }

    private void putIntoJar(StaticsCache cache, Path jar, String name) {
        cache.of(jar.toString()).put(name, ORIGINAL, Set.of(), fingerprints::get,
                new StaticsRewriter.Rewritten(new byte[] {4}, null, List.of(), ""));
    }

    @Test
    void aJarHasOneCacheWhereverItIs(@TempDir Path jars) throws IOException {
        StaticsCache one = open("build");
        StaticsCache other = open("build");
        putIntoJar(one, Files.writeString(jars.resolve("a.jar"), "same"), "a/One");
        putIntoJar(other, Files.writeString(jars.resolve("b.jar"), "same"), "a/Other");
        one.store();
        other.store();

        assertThat(open("build").of(Files.writeString(jars.resolve("c.jar"), "same").toString()).size()).isEqualTo(2);
        assertThat(open("build").of(Files.writeString(jars.resolve("a.jar"), "else").toString()).size()).isZero();
        assertThat(open("other").of(jars.resolve("c.jar").toString()).size()).isZero();
        assertThat(one.of(jars.resolve("missing.jar").toString())).isSameAs(one);
    }

    @Test
    void theFilesThatWereUsedLastAreKeptWithinTheLimit(@TempDir Path files) throws IOException {
        for (String name : List.of("jdk-1", "jar-2", "jar-3", "jar-4")) {
            Files.setLastModifiedTime(Files.writeString(files.resolve(name), "ten bytes."),
                    FileTime.fromMillis(1000L * name.charAt(4)));
        }

        CacheFile.limit(files, "jar-", 25);

        assertThat(files.toFile().list()).containsExactlyInAnyOrder("jdk-1", "jar-3", "jar-4");
    }

    @Test
    void anotherClassFileIsNotFound() {
        assertThat(find(new byte[] {1, 2, 4})).isNull();
    }

    @Test
    void aClassWhoseParentHasChangedIsNotFound() {
        fingerprints.put("a/Parent", 8L);
        assertThat(find(ORIGINAL)).isNull();
    }

    @Test
    void anotherBuildStartsAnew() {
        assertThat(open("other").size()).isZero();
    }

    @Test
    void aDamagedEntryIsNotFoundAndSaysSo() throws IOException {
        Path file = file();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThat(find(ORIGINAL)).isNull();
        assertThat(log).singleElement().asString().contains("is damaged").contains(file.toString());
    }

    @Test
    void anEntryThatIsCutOffIsNotFound() throws IOException {
        Path file = file();
        byte[] bytes = Files.readAllBytes(file);
        for (int length : new int[] {0, 5, 8, 9, bytes.length - 1}) {
            Files.write(file, java.util.Arrays.copyOf(bytes, length));
            assertThat(open("build").find("a/Plain", ORIGINAL, fingerprints::get)).isNull();
            assertThat(open("build").size()).isEqualTo(length == bytes.length - 1 ? 1 : 0);
        }
    }

    @Test
    void whatCannotBeStoredIsSaid() throws IOException {
        StaticsCache cache = open("build");
        Files.delete(file());
        Files.delete(directory);
        cache.put("a/New", ORIGINAL, Set.of(), fingerprints::get,
                new StaticsRewriter.Rewritten(null, null, List.of(), ""));
        cache.store();
        assertThat(log).singleElement().asString().contains("not stored");
        Files.createDirectory(directory);
    }

    private Path file() throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(f -> f.toString().endsWith(".cache")).findFirst().orElseThrow();
        }
    }
}
