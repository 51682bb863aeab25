package dev.detsim.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassReader;

/** Tests of reading class files from different kinds of loaders. */
@NullMarked
class ClassFileReaderTest {
    @Test
    void readsLoadedClassesOfNamedAndUnnamedModules() {
        assertThat(new ClassReader(ClassFileReader.read(Map.Entry.class)).getClassName())
                .isEqualTo("java/util/Map$Entry");
        assertThat(new ClassReader(ClassFileReader.read(getClass())).getClassName())
                .isEqualTo("dev/detsim/agent/ClassFileReaderTest");
    }

    @Test
    void aNullLoaderFindsOnlyClassesOfTheJdk() {
        assertThat(ClassFileReader.read(null, "java.lang.String")).isNotNull()
                .isEqualTo(ClassFileReader.read(null, "java/lang/String"));
        assertThat(ClassFileReader.locate(null, "java.lang.String")).hasProtocol("jrt");
        assertThat(ClassFileReader.read(null, getClass().getName())).isNull();
    }

    @Test
    void aGeneratedClassHasNoClassFile() {
        Runnable lambda = () -> {
        };
        assertThat(ClassFileReader.read(lambda.getClass())).isNull();
    }

    @Test
    void readsTheVersionThatTheLoaderSelectsInAMultiReleaseJar(@TempDir Path directory) throws IOException {
        Path jar = directory.resolve("versions.jar");
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            add(out, "META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMulti-Release: true\n");
            add(out, "a/B.class", "base");
            add(out, "META-INF/versions/17/a/B.class", "17");
        }
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
            assertThat(ClassFileReader.read(loader, "a.B")).asString(UTF_8).isEqualTo("17");
        }
    }

    @Test
    void aFailingLoaderMakesReadThrowAndTryReadReturnNull() {
        var failure = new AssertionError("not now");
        var loader = new ClassLoader() {
            @Override
            public InputStream getResourceAsStream(String name) {
                throw failure;
            }
        };
        assertThatThrownBy(() -> ClassFileReader.read(loader, "a.B")).isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("[a.B]").hasCause(failure);
        assertThat(ClassFileReader.tryRead(loader, "a.B")).isNull();
    }

    private static void add(ZipOutputStream jar, String name, String content) throws IOException {
        jar.putNextEntry(new ZipEntry(name));
        jar.write(content.getBytes(UTF_8));
    }
}
