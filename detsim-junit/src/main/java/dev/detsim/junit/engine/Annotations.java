package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Annotations by name, meta-annotations included: Jupiter need not be on the class path to be honoured. */
public final class Annotations {
    private Annotations() {
    }

    /** All annotations of the element, and of those annotations except {@link Simulation}, the nearest first. */
    public static Stream<Annotation> on(AnnotatedElement element) {
        var found = new LinkedHashSet<Annotation>();
        collect(element, found);
        return found.stream();
    }

    /** Returns the annotations and meta-annotations of this type. */
    public static Stream<Annotation> named(AnnotatedElement element, String name) {
        return on(element).filter(annotation -> name(annotation).equals(name));
    }

    /** Returns whether the element has an annotation or meta-annotation of this type. */
    public static boolean isPresent(AnnotatedElement element, String name) {
        return named(element, name).findAny().isPresent();
    }

    /** Returns the name of the annotation's type. */
    public static String name(Annotation annotation) {
        return annotation.annotationType().getName();
    }

    /** The annotation's {@code value}. */
    public static Object value(Annotation annotation) {
        return value(annotation, "value");
    }

    /** Returns the value of an attribute. */
    public static Object value(Annotation annotation, String name) {
        try {
            var value = annotation.annotationType().getMethod(name);
            value.setAccessible(true);
            return value.invoke(annotation);
        } catch (ReflectiveOperationException unexpected) {
            throw new IllegalStateException("no " + name + " in " + annotation, unexpected);
        }
    }

    private static void collect(AnnotatedElement element, Set<Annotation> found) {
        Arrays.stream(element.getAnnotations())
                .filter(annotation -> !name(annotation).startsWith("java.lang."))
                .filter(found::add)
                .filter(annotation -> !(annotation instanceof Simulation))
                .forEach(annotation -> collect(annotation.annotationType(), found));
    }
}
