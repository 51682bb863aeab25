package dev.detsim.agent.start;

import static dev.detsim.agent.start.AgentJvms.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the agent keeps the JDK's classes that it has rewritten, seen from JVMs of their own. */
@Tag("slow")
class CacheJvmTest {
    private static final String HELLO = "hello true [5, 4, 3, 2, 1]\n";
    private static final String OWN = "detsim-" + System.getProperty("user.name");
    private static final String LOADED = "loaded.txt";

    /** Holds the cache of a first start. */
    @TempDir
    static Path first;

    @TempDir
    Path temporary;

    @BeforeAll
    static void anUnusableHomeMeansAnotherPlaceAndNoWord() throws Exception {
        Path file = Files.createFile(first.resolve("file"));
        assertEnds(AgentJvms.jvm(Hello.class, "").environment(Map.of("XDG_CACHE_HOME", file.toString()))
                .options("-Djava.io.tmpdir=" + first, "-Xlog:class+load:file=" + first.resolve(LOADED)).run(), 0,
                HELLO);
        assertThat(onlyCache(first.resolve(OWN))).exists();
    }

    /** A logger would load the project's logging library too early to be rewritten, so the first JVM's runs would differ from all others. */
    @Test
    void makingTheCacheAsksForNoLogger() throws IOException {
        assertThat(Files.readAllLines(first.resolve(LOADED))).anyMatch(line -> line.contains(".ArchiveProbe "))
                .noneMatch(line -> line.contains("jdk.internal.logger.LoggerFinderLoader"));
    }

    @Test
    void theCacheIsMadeOnceAndThenUsed() throws Exception {
        withCache();
        byte[] made = Files.readAllBytes(onlyCache(temporary));
        assertThat(hello("cache=" + temporary + ",debug").output()).contains("classes in " + temporary)
                .doesNotContain("cache created", "the cache has other code");
        assertThat(onlyCache(temporary)).hasBinaryContent(made);
    }

    @Test
    void aDamagedCacheIsMadeAgainWithoutAWord() throws Exception {
        withCache();
        byte[] good = Files.readAllBytes(onlyCache(temporary));
        byte[] bad = good.clone();
        bad[bad.length / 2] ^= 1;
        Files.write(onlyCache(temporary), bad);
        assertEnds(hello("cache=" + temporary), 0, HELLO);
        assertThat(onlyCache(temporary)).hasBinaryContent(good);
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

    private void withCache() throws IOException {
        Path cache = onlyCache(first.resolve(OWN));
        Files.copy(cache, temporary.resolve(cache.getFileName()));
    }

    private ProcessResult hello(String arguments) throws IOException, InterruptedException {
        return AgentJvms.jvm(Hello.class, arguments).run();
    }

    private static Path onlyCache(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> caches = files.filter(file -> file.toString().endsWith(".cache")).toList();
            assertThat(caches).hasSize(1);
            return caches.getFirst();
        }
    }
}
