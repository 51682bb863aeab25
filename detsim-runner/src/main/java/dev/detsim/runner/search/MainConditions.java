package dev.detsim.runner.search;

import dev.detsim.core.world.injection.FrameRoles;
import dev.detsim.runner.search.TestCalls.Member;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the calls of {@code Detsim.sometimes} and {@code reachable} in the class files of the main code, so that no class has to be loaded. */
final class MainConditions {
    private static final Set<String> METHODS = Set.of("sometimes", "reachable");

    private MainConditions() {
    }

    /** Returns the place of each condition in the modules of some test classes. Other modules are left to their own tests. */
    static Map<String, StackTraceElement> of(Collection<Class<?>> tests) {
        var places = new TreeMap<String, StackTraceElement>();
        tests.stream().flatMap(test -> FrameRoles.mainOutputsOf(test).stream()).distinct().sorted()
                .forEach(directory -> collect(directory, places));
        return places;
    }

    private static void collect(Path directory, Map<String, StackTraceElement> places) {
        try (var files = Files.walk(directory)) {
            List<Path> classFiles = files.filter(file -> file.toString().endsWith(".class")).sorted().toList();
            for (Path file : classFiles) {
                var type = ClassFile.of().parse(file);
                type.methods().forEach(method -> TestConditions.callsIn(new Member(type, method), METHODS)
                        .forEach(places::putIfAbsent));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "detsim.conditions cannot list the calls in [" + directory + "]: expected readable class files", e);
        }
    }
}
