package dev.detsim.runner.output;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.AccessibleObject;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.tools.ToolProvider;

/** A generated test, compiled in a directory of its own, which is deleted with it: to see how it fails before anybody gets it. */
final class CompiledTest implements AutoCloseable {
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private final Path directory;
    private final URLClassLoader loader;
    private final Optional<Class<?>> test;

    /** That of a class, in its package. */
    CompiledTest(Class<?> tested, String name, String source) throws IOException {
        directory = Files.createTempDirectory("detsim");
        loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, tested.getClassLoader());
        var file = Files.writeString(directory.resolve(name + ".java"), source).toString();
        var compiler = ToolProvider.getSystemJavaCompiler();
        var none = OutputStream.nullOutputStream();
        test = compiler != null && compiler.run(null, none, none, "-proc:none", "-cp", CLASS_PATH, "-d",
                directory.toString(), file) == 0 ? Optional.of(load(tested.getPackageName(), name)) : Optional.empty();
    }

    private Class<?> load(String packageName, String name) {
        try {
            return loader.loadClass(packageName.isEmpty() ? name : packageName + "." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whether it could be compiled: the failing test may need more than an object of its class. */
    boolean isThere() {
        return test.isPresent();
    }

    /** How it fails on a plain JVM if threads take turns in this order; empty if it does not. */
    String failure(List<String> order) {
        try {
            var made = access(test.orElseThrow().getDeclaredConstructor()).newInstance();
            access(made.getClass().getDeclaredField("order")).set(made, order);
            return (String) access(made.getClass().getDeclaredMethod("failure", String.class)).invoke(made,
                    directory + File.pathSeparator + CLASS_PATH);
        } catch (ReflectiveOperationException e) {
            return "";
        }
    }

    private static <T extends AccessibleObject> T access(T member) {
        member.setAccessible(true);
        return member;
    }

    @Override
    public void close() throws IOException {
        loader.close();
        try (var files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).forEach(CompiledTest::delete);
        }
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
