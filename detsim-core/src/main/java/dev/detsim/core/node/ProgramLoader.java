package dev.detsim.core.node;

import dev.detsim.core.build.PerBuild;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A class loader for the program of a node that has a class path of its own. Besides that it finds the JDK and detsim's API, and nothing of
 * the test's class path, as a JVM that was started with {@code -cp}. There is one for each class path in a JVM, made and used outside of
 * all worlds: the first run would be another one if it loaded classes for the others. What is static belongs to each process all the same.
 */
final class ProgramLoader extends URLClassLoader implements Supplier<String> {
    private static final String API = "dev.detsim.api.";
    private static final Map<List<Path>, ProgramLoader> KNOWN = new ConcurrentHashMap<>();
    private final List<Path> classPath;
    private final long fingerprint;

    static {
        registerAsParallelCapable();
    }

    private ProgramLoader(List<Path> classPath) {
        super(classPath.stream().map(ProgramLoader::url).toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        this.classPath = classPath;
        fingerprint = fingerprint(classPath);
        PerBuild.require("the class path of a node",
                () -> classPath.stream().allMatch(Files::isReadable) && fingerprint(classPath) == fingerprint);
    }

    /** That of a class path, of jars and directories of the machine that the simulation runs on. */
    static ProgramLoader of(List<Path> classPath) {
        DetsimMode.enterReal();
        try {
            return KNOWN.computeIfAbsent(classPath.stream().map(Path::toAbsolutePath).map(Path::normalize)
                    .flatMap(ProgramLoader::files).toList(), ProgramLoader::new);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** The entry itself, or as for {@code java -cp}, all jars of a directory if a star stands for them. */
    private static Stream<Path> files(Path entry) {
        boolean isAll = entry.endsWith("*");
        Path named = isAll ? entry.resolveSibling("") : entry;
        if (!Files.isReadable(named)) {
            throw new IllegalArgumentException("class path entry [" + entry
                    + "]: expected a jar or a directory that exists before the test starts");
        }
        return isAll ? jars(named) : Stream.of(named);
    }

    private static Stream<Path> jars(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar")).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static URL url(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException("cannot use the class path entry [" + entry + "]", e);
        }
    }

    private static long fingerprint(List<Path> classPath) {
        CRC32 sum = new CRC32();
        for (Path entry : classPath) {
            try (Stream<Path> files = Files.walk(entry)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    sum.update(Files.readAllBytes(file));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return sum.getValue();
    }

    /** A sum of all that its files contain. */
    long fingerprint() {
        return fingerprint;
    }

    /** As in {@code java.class.path}. */
    String classPath() {
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Gives the agent the class path, so that it can check its cache without reading each class. */
    @Override
    public String get() {
        return classPath();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        DetsimMode.enterReal();
        try {
            return name.startsWith(API) ? Class.forName(name, false, ProgramLoader.class.getClassLoader())
                    : super.loadClass(name, resolve);
        } finally {
            DetsimMode.exitReal();
        }
    }
}
