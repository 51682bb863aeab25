package dev.detsim.runner.jvm.launch;

import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Finds the class path of tests without JDK internals. Build tools often set {@code java.class.path} to only a part of it. */
public final class TestClassPath {
    private TestClassPath() {
    }

    /** Returns the files and directories that the loader of a test class searches, apart from the module path. */
    public static List<Path> of(Class<?> test) throws IOException {
        var entries = new LinkedHashSet<>(paths("java.class.path"));
        var loaders = new ArrayList<URLClassLoader>();
        for (var loader = test.getClassLoader(); loader != null; loader = loader.getParent()) {
            if (loader instanceof URLClassLoader open) {
                loaders.add(0, open);
            }
        }
        loaders.stream().flatMap(loader -> Stream.of(loader.getURLs())).flatMap(TestClassPath::file)
                .forEach(entries::add);
        for (var manifest : Collections.list(test.getClassLoader().getResources("META-INF/MANIFEST.MF"))) {
            if (manifest.openConnection() instanceof JarURLConnection jar) {
                file(jar.getJarFileURL()).filter(path -> !entries.contains(path))
                        .flatMap(path -> lasting(path.toString())).map(Path::of).forEach(entries::add);
            }
        }
        Stream.of(test, TestClassPath.class).filter(type -> !type.getModule().isNamed()).flatMap(TestClassPath::source)
                .forEach(entries::add);
        paths("jdk.module.path").forEach(entries::remove);
        return List.copyOf(entries);
    }

    /** Returns the jar or directory that a class was loaded from, if any. */
    public static Stream<Path> source(Class<?> type) {
        return Stream.ofNullable(type.getProtectionDomain().getCodeSource())
                .flatMap(source -> Stream.ofNullable(source.getLocation())).flatMap(TestClassPath::file);
    }

    /** Returns an entry of a class path, or the entries that it names if it is a jar with only a manifest, which a tool writes for one start. */
    public static Stream<String> lasting(String entry) {
        try (var jar = Files.isRegularFile(Path.of(entry)) ? new JarFile(entry) : null) {
            var manifest = jar == null ? null : jar.getManifest();
            var others = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return jar == null || others == null || jar.stream().anyMatch(one -> !one.getName().startsWith("META-INF/"))
                    ? Stream.of(entry)
                    : Stream.of(others.strip().split("\\s+"))
                            .map(other -> Path.of(Path.of(entry).toUri().resolve(other)).toString());
        } catch (IOException noJar) {
            return Stream.of(entry);
        }
    }

    private static List<Path> paths(String property) {
        return Stream.of(System.getProperty(property, "").split(File.pathSeparator)).filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().normalize()).toList();
    }

    private static Stream<Path> file(URL url) {
        if (!url.getProtocol().equals("file")) {
            return Stream.empty();
        }
        try {
            return Stream.of(Path.of(url.toURI()).normalize());
        } catch (URISyntaxException | IllegalArgumentException notEncoded) {
            return Stream.of(new File(url.getPath()).toPath().toAbsolutePath().normalize());
        }
    }
}
