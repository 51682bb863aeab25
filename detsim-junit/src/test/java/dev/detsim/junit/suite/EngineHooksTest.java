package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestEngine;

/** Hooks are also found outside the directory of the test classes. */
class EngineHooksTest {
    /** Is computed, because the search would find a constant in this class file. */
    private static final String EXTENSION =
            "org.spockframework.runtime.extension.%sGlobalExtension".formatted("i".toUpperCase(Locale.ROOT));

    @TempDir
    Path directory;

    @Test
    void findsNoneInAnEmptyProject() throws IOException {
        assertThat(hasHooks("spock", directory)).isFalse();
    }

    @Test
    void searchesEachDirectoryOfTheClassPath() throws IOException {
        Files.writeString(directory.resolve("LeakCheck.class"), EXTENSION);
        assertThat(hasHooks("spock", directory)).isTrue();
        assertThat(hasHooks("kotest", directory)).isFalse();
    }

    @Test
    void findsTheServiceOfALibrary() throws IOException {
        Path jar = directory.resolve("library.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/services/" + EXTENSION));
        }
        assertThat(hasHooks("spock", jar)).isTrue();
    }

    /** One proxy stands for the engine, and its class for a test class with this entry on its class path. */
    private static boolean hasHooks(String id, Path entry) throws IOException {
        try (var loader = new URLClassLoader(new URL[] {entry.toUri().toURL()}, TestEngine.class.getClassLoader())) {
            var engine =
                    (TestEngine) Proxy.newProxyInstance(loader, new Class<?>[] {TestEngine.class}, (_, _, _) -> id);
            return EngineHooks.exist(engine, List.of(engine.getClass()), Map.of());
        }
    }
}
