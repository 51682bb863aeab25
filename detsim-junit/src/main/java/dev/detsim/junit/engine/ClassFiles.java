package dev.detsim.junit.engine;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.junit.Simulation;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Looks for simulations in class files, where reflection fails: what a member refers to may be missing, or made for a later JVM. */
public final class ClassFiles {
    private static final String ANNOTATION = "L" + Simulation.class.getName().replace('.', '/') + ";";

    private ClassFiles() {
    }

    /** Whether a class, or what it inherits from, names the annotation. */
    public static boolean haveSimulations(Class<?> type) {
        return type != null && type != Object.class && (namesAnnotation(type) || haveSimulations(type.getSuperclass())
                || Stream.of(type.getInterfaces()).anyMatch(ClassFiles::haveSimulations));
    }

    private static boolean namesAnnotation(Class<?> type) {
        var file = ClassFileReader.read(type);
        return file != null && new String(file, StandardCharsets.ISO_8859_1).contains(ANNOTATION);
    }
}
