package dev.detsim.agent.start;

import static dev.detsim.agent.start.AgentJvms.assertEnds;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.cache.CachedModules;
import dev.detsim.agent.cache.JdkClasses;
import dev.detsim.agent.jdk.JdkImage;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.ValueWrapper;

/** Where the agent keeps the JDK's classes that it has rewritten, seen from JVMs of their own. */
@Tag("slow")
class CacheJvmTest {
    private static final String HELLO = "hello true [5, 4, 3, 2, 1]\n";
    private static final String OWN = "detsim-" + System.getProperty("user.name");
    private static final String RACE_HOOKS = "-Ddev.detsim.seesRaces=true";
    private static final String LOADED = "loaded.txt";

    /** Holds the cache of a first start, which had the race detector's hooks. */
    @TempDir
    static Path first;

    @TempDir
    Path temporary;

    @BeforeAll
    static void anUnusableHomeMeansAnotherPlaceAndNoWord() throws Exception {
        Path file = Files.createFile(first.resolve("file"));
        assertEnds(AgentJvms.jvm(Hello.class, "").environment(Map.of("XDG_CACHE_HOME", file.toString()))
                .options("-Djava.io.tmpdir=" + first, "-Xlog:class+load:file=" + first.resolve(LOADED), RACE_HOOKS)
                .run(), 0,
                HELLO);
        assertThat(caches(first.resolve(OWN))).hasSize(2);
    }

    /** A logger would load the project's logging library too early to be rewritten, so the first JVM's runs would differ from all others. */
    @Test
    void makingTheCacheAsksForNoLogger() throws IOException {
        assertThat(Files.readAllLines(first.resolve(LOADED))).anyMatch(line -> line.contains(".ArchiveProbe "))
                .noneMatch(line -> line.contains("jdk.internal.logger.LoggerFinderLoader"));
    }

    @Test
    void theCacheIsMadeOnceAndThenUsedWithAndWithoutRaceHooks() throws Exception {
        withCache();
        assertEnds(AgentJvms.jvm(Hello.class, "cache=" + temporary).options(RACE_HOOKS).run(), 0, HELLO);
        assertThat(hello("cache=" + temporary + ",debug").output()).contains("classes in " + temporary)
                .doesNotContain("cache created", "the cache has other code", "damaged");

        for (Path cache : caches(first.resolve(OWN))) {
            byte[] made = Files.readAllBytes(cache);
            byte[] later = Files.readAllBytes(temporary.resolve(cache.getFileName()));
            assertThat(Arrays.copyOf(later, made.length)).isEqualTo(made);
            // A later JVM can load other classes, such as those that print the debug messages.
            assertThat(names(Arrays.copyOfRange(later, made.length, later.length))).noneMatch(names(made)::contains);
        }
    }

    /** The JVM loads the class while it rewrites another, and then ends as if it were killed. */
    @Test
    void aClassIsRewrittenWhenItIsFirstUsedAndSurvivesAKill() throws Exception {
        withCache();
        String calendar = "java/util/GregorianCalendar";
        assertThat(names(Files.readAllBytes(raceCache(temporary)))).contains("java/lang/Thread")
                .doesNotContain(calendar);
        Path classFile = Files.write(temporary.resolve("class"),
                Objects.requireNonNull(ClassFileReader.read(ValueWrapper.class)));

        assertEnds(AgentJvms.plainJvm(NestedLoads.class, classFile.toString())
                .options("-javaagent:" + AgentJvms.JAR + "=statics=on,cache=" + temporary, RACE_HOOKS).run(), 0,
                "class java.util.GregorianCalendar null\n");

        List<String> names = new ArrayList<>();
        for (Path file : caches(temporary)) {
            names.addAll(names(Files.readAllBytes(file)));
        }
        assertThat(names).contains(calendar).anyMatch(name -> name.startsWith("org/opentest4j/ValueWrapper"));
    }

    @Test
    void theRewriterNeedsNoClassThatTheFirstStartHasNotStored() throws Exception {
        assertRewriterNeedsOnlyStoredClasses(RACE_HOOKS);
    }

    /** The first start was that of another JVM, which had no need for the classes that a verification loads. */
    @Test
    void aJvmThatVerifiesTheJdkStoresMoreClassesAtItsStart() throws Exception {
        assertRewriterNeedsOnlyStoredClasses("-Xverify:all");
    }

    private void assertRewriterNeedsOnlyStoredClasses(String option) throws Exception {
        withCache();
        List<String> names = new ArrayList<>();
        JdkClasses.visit(JdkImage.running(),
                module -> ModuleLayer.boot().findModule(module).filter(CachedModules::contains).isPresent(),
                (name, _) -> names.add(name));
        assertThat(names).hasSizeGreaterThan(10_000);
        Path list = Files.writeString(temporary.resolve("names"), String.join("\n", names));

        assertEnds(AgentJvms.plainJvm(RewriteAll.class, list.toString())
                .options("-javaagent:" + AgentJvms.JAR + "=statics=off,cache=" + temporary, option).run(), 0,
                "[]\n");
    }

    @Test
    void aDamagedCacheIsMadeAgainWithoutAWord() throws Exception {
        withCache();
        byte[] good = Files.readAllBytes(raceCache(temporary));
        byte[] bad = good.clone();
        // The rewriter cannot run without this class.
        String damaged = "java/util/concurrent/ConcurrentHashMap";
        byte[] value = Objects.requireNonNull(values(good).get(damaged));
        bad[new String(good, ISO_8859_1).indexOf(new String(value, ISO_8859_1)) + value.length / 2] ^= 1;
        Files.write(raceCache(temporary), bad);
        assertEnds(AgentJvms.jvm(Hello.class, "cache=" + temporary).options(RACE_HOOKS).run(), 0, HELLO);
        assertThat(values(Files.readAllBytes(raceCache(temporary))).get(damaged)).isEqualTo(value);
    }

    @Test
    void theEnvironmentNamesTheCacheToo() throws Exception {
        withCache();
        assertThat(AgentJvms.jvm(Hello.class, "").environment(
                Map.of("DETSIM_AGENT_CACHE", temporary.toString(), "DETSIM_AGENT_DEBUG", "true")).run().output())
                .contains("classes in " + temporary);
    }

    @Test
    void aNamedDirectoryThatCannotBeWrittenStopsTheRun() throws Exception {
        Path file = Files.createFile(temporary.resolve("file"));
        ProcessResult outcome = hello("cache=" + file.resolve("below"));
        assertThat(outcome.status()).isEqualTo(1);
        assertThat(outcome.output()).isEqualTo("detsim: cache directory [" + file.resolve("below") + "] is not"
                + " writable. Set a writable directory with the agent argument [cache=...] or with"
                + " DETSIM_AGENT_CACHE\n");
    }

    /** Without the JDK's archive, more of the JDK has been initialised by then. */
    @ParameterizedTest
    @ValueSource(strings = {"-Xshare:auto", "-Xshare:off"})
    void withoutAnyPlaceTheCacheLivesInMemory(String archive) throws Exception {
        Path file = Files.createFile(temporary.resolve(OWN));
        assertEnds(AgentJvms.jvm(Hello.class, "").environment(Map.of("XDG_CACHE_HOME", file.toString()))
                .options("-Djava.io.tmpdir=" + temporary, archive).run(), 0, HELLO);
    }

    private static Set<String> names(byte[] file) {
        return values(file).keySet();
    }

    /** Returns the last value of each name in a cache file whose lengths are intact. */
    private static Map<String, byte[]> values(byte[] file) {
        Map<String, byte[]> values = new TreeMap<>();
        for (ByteBuffer in = ByteBuffer.wrap(file); in.hasRemaining();) {
            in.position(in.position() + Long.BYTES);
            byte[] name = new byte[in.getInt()];
            byte[] value = new byte[in.getInt()];
            in.get(name).get(value);
            values.put(new String(name, ISO_8859_1), value);
        }
        return values;
    }

    private void withCache() throws IOException {
        for (Path cache : caches(first.resolve(OWN))) {
            Files.copy(cache, temporary.resolve(cache.getFileName()));
        }
    }

    private ProcessResult hello(String arguments) throws IOException, InterruptedException {
        return AgentJvms.jvm(Hello.class, arguments).run();
    }

    private static Path raceCache(Path directory) throws IOException {
        return caches(directory).stream().filter(file -> file.toString().endsWith("-races.cache")).findAny()
                .orElseThrow();
    }

    private static List<Path> caches(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".cache")).toList();
        }
    }
}
