package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.OwnClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.security.cert.Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The project's own classes are those in directories, and those that a build has just packed. */
class OwnClassesTest {
    @TempDir
    private Path project;

    private static boolean isOwn(Path place) throws IOException {
        return OwnClasses.contain(new ProtectionDomain(new CodeSource(place.toUri().toURL(), (Certificate[]) null),
                null));
    }

    @Test
    void thoseInDirectories() throws IOException {
        assertThat(isOwn(Files.createDirectories(project.resolve("my target/test-classes")))).isTrue();
    }

    @Test
    void thoseOfAModuleThatMavenOrGradleHasPacked() throws IOException {
        Files.createDirectories(project.resolve("a module/target/classes"));
        assertThat(isOwn(project.resolve("a module/target/core-1.0.jar"))).isTrue();
        Files.createDirectories(project.resolve("b/build/classes/java"));
        assertThat(isOwn(project.resolve("b/build/libs/core.jar"))).isTrue();
    }

    @Test
    void noneOfALibraryNorOfNoPlace() throws IOException {
        assertThat(isOwn(project.resolve("repository/org/x/1.0/x-1.0.jar"))).isFalse();
        Files.createDirectories(project.resolve("target/classes"));
        assertThat(isOwn(project.resolve("target/dependency/x-1.0.jar"))).isFalse();
        assertThat(OwnClasses.contain(null)).isFalse();
        assertThat(OwnClasses.contain(new ProtectionDomain(null, null))).isFalse();
    }
}
