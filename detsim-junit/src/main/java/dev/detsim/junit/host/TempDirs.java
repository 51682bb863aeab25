package dev.detsim.junit.host;

import dev.detsim.junit.engine.Annotations;
import dev.detsim.junit.engine.Jupiter;
import java.io.File;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The fields of a test class with Jupiter's {@code @TempDir}: each instance gets new directories, on the disk of its world.
 *
 * @param fields those of superclasses first
 */
record TempDirs(List<Field> fields) {
    /** The default: a factory of the test's own is not asked. */
    private static final String FACTORY = "org.junit.jupiter.api.io.TempDirFactory";
    private static final Set<Class<?>> TYPES = Set.of(Path.class, File.class);

    static TempDirs of(Class<?> type) {
        return new TempDirs(
                ReflectionSupport.findFields(type, field -> Annotations.isPresent(field, JupiterFeatures.TEMP_DIR),
                        HierarchyTraversalMode.TOP_DOWN));
    }

    /** Whether this is {@code @TempDir} on a field that can have a directory for each seed. */
    static boolean areMeant(Annotation annotation, AnnotatedElement element) {
        return Annotations.name(annotation).equals(JupiterFeatures.TEMP_DIR) && element instanceof Field field
                && !Modifier.isStatic(field.getModifiers()) && TYPES.contains(field.getType())
                && Annotations.value(annotation, "factory") instanceof Class<?> factory
                && factory.getName().equals(FACTORY);
    }

    void open() {
        fields.forEach(field -> field.setAccessible(true));
    }

    void fill(Object instance) throws IOException, IllegalAccessException {
        for (var field : fields) {
            var directory = Files.createTempDirectory("junit-");
            field.set(instance, field.getType() == File.class ? directory.toFile() : directory);
        }
    }
}
