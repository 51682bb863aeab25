package dev.detsim.runner.common;

import dev.detsim.agent.ClassFileReader;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The class files that the loader of the tests finds, read without loading a class. */
public final class ClassFiles {
    private static final String SUFFIX = ".class";

    private final ClassLoader loader;
    private final Map<String, Optional<ClassModel>> known = new HashMap<>();

    /** Those of a loader. */
    public ClassFiles(ClassLoader loader) {
        this.loader = loader;
    }

    /** The class with this name, as {@link Class#getName} has it; empty for one of the JDK, and if it cannot be read. */
    public Optional<ClassModel> find(String name) {
        return known.computeIfAbsent(name, _ -> read(name));
    }

    private Optional<ClassModel> read(String name) {
        var url = ClassFileReader.locate(loader, name);
        if (url == null || url.getProtocol().equals("jrt")) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(ClassFileReader.tryRead(loader, name)).map(ClassFile.of()::parse);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Whether it is one of the project's own, which come from directories. */
    public boolean isOwn(String name) {
        var url = ClassFileReader.locate(loader, name);
        return url != null && url.getProtocol().equals("file");
    }

    /** The class that declares what a name means in a class: that one, or one that it extends. */
    public Optional<String> declaring(String name, String field) {
        for (var type = find(name); type.isPresent(); type = superclass(type.get()).flatMap(this::find)) {
            if (fields(type.get()).anyMatch(one -> one.fieldName().equalsString(field))) {
                return type.map(ClassFiles::name);
            }
        }
        return Optional.empty();
    }

    /** Returns the binary name of the superclass; empty for {@code Object}. */
    public static Optional<String> superclass(ClassModel type) {
        return type.superclass().map(parent -> parent.asInternalName().replace('/', '.'));
    }

    /** Returns the binary name of a class. */
    public static String name(ClassModel type) {
        return type.thisClass().asInternalName().replace('/', '.');
    }

    /** Those that the source has. */
    public static Stream<FieldModel> fields(ClassModel type) {
        return type.fields().stream().filter(field -> !field.flags().has(AccessFlag.SYNTHETIC));
    }

    /** The names of the project's own classes. */
    public List<String> own() {
        try {
            return Collections.list(loader.getResources("")).stream().filter(url -> url.getProtocol().equals("file"))
                    .flatMap(url -> names(Path.of(URI.create(url.toString())))).sorted().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static Stream<String> names(Path directory) {
        try (var files = Files.walk(directory)) {
            return files.map(file -> directory.relativize(file).toString()).filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length()).replace('/', '.')).toList()
                    .stream();
        } catch (IOException unreadable) {
            return Stream.empty();
        }
    }
}
