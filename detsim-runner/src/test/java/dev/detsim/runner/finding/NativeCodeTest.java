package dev.detsim.runner.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.EscapeError;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeCodeTest {
    private static final String OWN = "com.example.OwnTest";
    @TempDir
    private Path directory;
    private URLClassLoader loader;

    @BeforeEach
    void makeLibraries() throws IOException {
        loader = new URLClassLoader(new URL[] {jar("store-1.0.jar", "org/store/Loader.class", "linux/libstore.so"),
            jar("plain-1.0.jar", "org/plain/Tool.class")});
    }

    @AfterEach
    void closeLoader() throws IOException {
        loader.close();
    }

    private URL jar(String name, String... entries) throws IOException {
        var file = directory.resolve(name);
        try (var jar = new JarOutputStream(Files.newOutputStream(file))) {
            for (var entry : entries) {
                jar.putNextEntry(new ZipEntry(entry));
            }
        }
        return file.toUri().toURL();
    }

    @Test
    void libraryThatCannotBeLoadedIsNamedByItsJar() {
        var thrown = from("org.store.Loader", new UnsatisfiedLinkError("no store in java.library.path"));
        assertThat(NativeCode.neededBy(thrown, loader)).hasValue("the native code of store-1.0.jar");
        assertThat(NativeCode.neededBy(from(OWN, new IllegalStateException("no store", thrown)), loader))
                .hasValue("the native code of store-1.0.jar");
    }

    /** The JVM keeps of the first error only its text. */
    @Test
    void classThatHasFailedToLoadItBeforeIsNamed() {
        var first = from("org.store.Loader",
                new ExceptionInInitializerError(
                        "Exception java.lang.UnsatisfiedLinkError: no store [in thread \"main\"]"));
        var thrown = from(OWN, new NoClassDefFoundError("Could not initialize class org.store.Loader"));
        thrown.initCause(first);
        assertThat(NativeCode.neededBy(thrown, loader)).hasValue("the native code of store-1.0.jar");
    }

    @Test
    void nativeCodeOfOnesOwnIsNamedByTheClassThatWantsIt() {
        assertThat(NativeCode.neededBy(from(OWN, new UnsatisfiedLinkError("'int abs(int)'")), loader))
                .hasValue("the native code of " + OWN);
    }

    /** What the program is for matters only if it belongs to native code. */
    @Test
    void programThatALibraryStartsTellsOfItsNativeCode() {
        var program = new EscapeError("java.lang.ProcessBuilder.start()", "do without");
        assertThat(NativeCode.neededBy(from("org.store.Loader", program), loader))
                .hasValue("the native code of store-1.0.jar");
        assertThat(NativeCode.neededBy(from("org.plain.Tool", program), loader)).isEmpty();
        assertThat(NativeCode.neededBy(from(OWN, program), loader)).isEmpty();
    }

    @Test
    void otherFailuresAreAboutSomethingElse() {
        assertThat(NativeCode.neededBy(from("org.store.Loader", new IllegalStateException("closed")), loader))
                .isEmpty();
    }

    private static <T extends Throwable> T from(String type, T thrown) {
        thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("java.lang.Runtime", "load0", null, 1),
            new StackTraceElement(type, "load", null, 2), new StackTraceElement(OWN, "test", null, 3)});
        return thrown;
    }
}
