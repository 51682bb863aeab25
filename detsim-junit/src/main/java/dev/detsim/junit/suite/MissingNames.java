package dev.detsim.junit.suite;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.core.build.PerBuild;
import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.plugin.Spelling;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names in {@code detsim.all} that nothing has. That is no error, as one value may be meant for all modules of a build, and each is told
 * once in a JVM.
 */
final class MissingNames {
    private static final Set<String> TOLD = PerBuild.set();
    private static final String CLASS = ".class";
    private static final String MISSING =
            "detsim: detsim.all names [%s], but this module has no such class or package: %s";
    private static final String OTHER_TAG =
            """
                    detsim: detsim.all names [tag:%s], but no test class that ran in this module has that tag: did you \
                    mean tag:%s?""";
    private static final String IDLE =
            """
                    detsim: detsim.all is [%s], which matches no test class in this module, so the tests ran without \
                    simulation""";
    private static final String EXPECTED =
            """
                    expected a comma-separated list of classes (com.example.ShopTest), packages (com.example.) or tags \
                    (tag:slow)""";

    private MissingNames() {
    }

    /** A sentence if a value means none of the classes that ran. */
    static Stream<String> idle(String value) {
        return TOLD.add(value) ? Stream.of(IDLE.formatted(EditedText.excerpt(value))) : Stream.empty();
    }

    /** A sentence for each tag that is nearly one of {@code known}. */
    static Stream<String> slips(Selection selection, Set<String> known) {
        return selection.tags().filter(tag -> !known.contains(tag)).flatMap(tag -> Spelling.nearest(tag, "", known)
                .filter(_ -> TOLD.add(tag)).map(meant -> OTHER_TAG.formatted(tag, meant)).stream());
    }

    /** A sentence for each that was not told. */
    static Stream<String> of(Selection selection, ClassLoader loader) {
        var unknown = selection.names().filter(name -> !isThere(name, loader)).filter(TOLD::add).toList();
        if (unknown.isEmpty()) {
            return Stream.empty();
        }
        var classes = classes();
        return unknown.stream().filter(name -> classes.stream().noneMatch(type -> Selection.isNameOf(name, type)))
                .map(name -> MISSING.formatted(EditedText.excerpt(name), Spelling.nearest(name, "", classes)
                        .map("did you mean %s?"::formatted).orElse(EXPECTED)));
    }

    /** Nested classes run with the one around them, which has to be named. */
    private static boolean isThere(String name, ClassLoader loader) {
        if (name.contains("$")) {
            return false;
        }
        return ClassFileReader.locate(loader, name) != null || loader.getResource(name.replace('.', '/') + "/") != null;
    }

    /** Those in directories, as classes under test are. */
    private static Set<String> classes() {
        return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator)).map(Path::of)
                .filter(Files::isDirectory).flatMap(MissingNames::in).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> in(Path directory) {
        try (var files = Files.walk(directory)) {
            return files.map(file -> directory.relativize(file).toString()).filter(file -> file.endsWith(CLASS))
                    .map(file -> file.substring(0, file.length() - CLASS.length()).replace(File.separatorChar, '.'))
                    .filter(name -> !name.contains("$")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
