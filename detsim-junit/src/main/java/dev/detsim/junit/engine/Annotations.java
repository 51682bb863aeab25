package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import java.lang.annotation.Annotation;
import java.lang.annotation.Repeatable;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;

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

    /** Returns the annotation of this type that applies to an element by JUnit's rules, which include superclasses and interfaces. */
    public static Optional<Annotation> find(AnnotatedElement element, String name) {
        return type(element, name).flatMap(type -> AnnotationSupport.findAnnotation(element, type));
    }

    /** Returns all annotations of a repeatable type that apply to an element by JUnit's rules. */
    static Stream<Annotation> findRepeatable(AnnotatedElement element, String name) {
        return type(element, name).stream()
                .flatMap(type -> AnnotationSupport.findRepeatableAnnotations(element, type).stream());
    }

    private static Optional<Class<? extends Annotation>> type(AnnotatedElement element, String name) {
        var owner = element instanceof Member member ? member.getDeclaringClass() : (Class<?>) element;
        try {
            return Optional.of(Class.forName(name, false, owner.getClassLoader()).asSubclass(Annotation.class));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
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
        Arrays.stream(element.getAnnotations()).flatMap(Annotations::withRepeated)
                .filter(annotation -> !name(annotation).startsWith("java.lang."))
                .filter(found::add)
                .filter(annotation -> !(annotation instanceof Simulation))
                .forEach(annotation -> collect(annotation.annotationType(), found));
    }

    /** Returns an annotation, followed by its elements if it is the container of a repeatable annotation. */
    private static Stream<Annotation> withRepeated(Annotation annotation) {
        var isContainer = Stream.of(annotation.annotationType().getDeclaredMethods()).map(Method::getReturnType)
                .filter(Class::isArray).map(array -> array.getComponentType().getAnnotation(Repeatable.class))
                .anyMatch(repeatable -> repeatable != null && repeatable.value() == annotation.annotationType());
        return Stream.concat(Stream.of(annotation),
                isContainer ? Stream.of((Annotation[]) value(annotation)) : Stream.empty());
    }
}
