package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All code is under test, except for the jars beside a marker file. */
class OriginsTest {
    private static boolean isUnderTest(Path place) throws IOException {
        var source = new CodeSource(place.toUri().toURL(), (Certificate[]) null);
        return Origins.of(null, new ProtectionDomain(source, null), "a/Class").isUnderTest();
    }

    @Test
    void theMarkerAppliesOnlyToTheJarsBesideIt(@TempDir Path cache) throws IOException {
        Path lib = Files.createDirectories(cache.resolve("c++ server/lib"));
        Files.createFile(lib.resolve("detsim-not-under-test"));

        assertThat(isUnderTest(lib.resolve("server.jar"))).isFalse();
        assertThat(isUnderTest(lib.resolve("plugins/plugin.jar"))).isTrue();
        assertThat(isUnderTest(lib.resolveSibling("client.jar"))).isTrue();
        assertThat(isUnderTest(Files.createDirectory(lib.resolve("classes")))).isTrue();
    }

    @Test
    void aClassWithoutALocationIsUnderTest() {
        assertThat(Origins.of(null, null, "a/Class").isUnderTest()).isTrue();
        assertThat(Origins.of(null, new ProtectionDomain(null, null), "a/Class").isUnderTest()).isTrue();
    }

    @Test
    void aClassFromMemoryIsTheProjectsIfItsNamesakeIsInADirectory() {
        var memory = new ProtectionDomain(new CodeSource(null, (Certificate[]) null), null);
        assertThat(Origins.of(null, memory, "dev/detsim/agent/start/OriginsTest").isOwn()).isTrue();
        assertThat(Origins.of(null, memory, "org/junit/jupiter/api/Test").isOwn()).isFalse();
        assertThat(Origins.of(null, memory, "dev/detsim/agent/start/OriginsTest_Proxy").isOwn()).isFalse();
    }
}
