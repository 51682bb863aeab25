package dev.detsim.maven;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The names of the classes on a class path. */
final class ClassNames {
    private static final String CLASS = ".class";

    private final List<String> names;

    ClassNames(List<File> classPath) {
        names = classPath.stream().flatMap(ClassNames::files).filter(file -> file.endsWith(CLASS))
                .map(file -> file.substring(0, file.length() - CLASS.length()).replace('/', '.')).distinct().toList();
    }

    List<String> endingWith(String suffix) {
        return names.stream().filter(name -> name.endsWith(suffix)).toList();
    }

    /** Returns the classes that have this full name or simple name. */
    List<String> named(String name) {
        return endingWith(name).stream()
                .filter(full -> full.equals(name) || full.endsWith("." + name) || full.endsWith("$" + name)).toList();
    }

    /** Returns the relative paths of the files in a directory or jar; none if it does not exist. */
    static Stream<String> files(File root) {
        try {
            if (root.isDirectory()) {
                try (var files = Files.walk(root.toPath())) {
                    return files.map(file -> root.toPath().relativize(file).toString().replace(File.separatorChar, '/'))
                            .toList().stream();
                }
            }
            if (root.getName().endsWith(".jar")) {
                try (var jar = new ZipFile(root)) {
                    return jar.stream().map(ZipEntry::getName).toList().stream();
                }
            }
            return Stream.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("class path entry [" + root + "]: expected a readable directory or jar", e);
        }
    }
}
