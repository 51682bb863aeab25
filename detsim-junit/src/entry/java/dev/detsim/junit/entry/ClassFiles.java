package dev.detsim.junit.entry;

import dev.detsim.agent.ClassFileReader;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Looks for simulations in class files, where reflection fails: what a member refers to may be missing, or made for a later JVM. */
public final class ClassFiles {
    /** The name of the annotation, which an older JVM cannot load. */
    static final String SIMULATION = "dev.detsim.junit.Simulation";
    private static final String ANNOTATION = "L" + SIMULATION.replace('.', '/') + ";";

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
