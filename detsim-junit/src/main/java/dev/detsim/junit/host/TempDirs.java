package dev.detsim.junit.host;

import dev.detsim.junit.engine.Annotations;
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
import java.util.stream.Stream;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The fields of a test class with Jupiter's {@code @TempDir}: each instance gets new directories, on the disk of its world.
 *
 * @param fields those of superclasses first
 */
record TempDirs(List<Field> fields) {
    private static final Set<Class<?>> TYPES = Set.of(Path.class, File.class);

    static TempDirs of(Class<?> type) {
        return new TempDirs(
                ReflectionSupport.findFields(type, field -> Annotations.isPresent(field, JupiterFeatures.TEMP_DIR),
                        HierarchyTraversalMode.TOP_DOWN));
    }

    /** Returns whether an annotation is {@code @TempDir} on a field that {@link #fill} treats as Jupiter does. A world's disk needs no cleanup. */
    static boolean isPlain(Annotation annotation, AnnotatedElement element) {
        return Annotations.name(annotation).equals(JupiterFeatures.TEMP_DIR) && element instanceof Field field
                && field.isAnnotationPresent(annotation.annotationType())
                && (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0 && TYPES.contains(field.getType())
                && Stream.of(annotation.annotationType().getDeclaredMethods())
                        .allMatch(attribute -> attribute.getName().equals("cleanup")
                                || Annotations.value(annotation, attribute.getName())
                                        .equals(attribute.getDefaultValue()));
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
