package dev.detsim.junit.suite;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Finds the test classes that use Spring's test framework. Such a class refers to one of the framework's types: as a supertype, as an
 * annotation or its value ({@code @ExtendWith}, {@code @RunWith}), or as the type of a field (a registered extension, a rule).
 */
final class SpringClasses {
    static final String PACKAGE = "org.springframework.test.context.";

    private SpringClasses() {
    }

    /** Returns those of a top-level class and its inner classes that get an application context. */
    static List<Class<?>> in(Class<?> top) {
        try {
            return in(top, false, new HashSet<>()).toList();
        } catch (RuntimeException | LinkageError broken) {
            return List.of(); // The class runs alone, and its engine reports the error.
        }
    }

    /** An inner class inherits the extensions of the class around it. */
    private static Stream<Class<?>> in(Class<?> type, boolean isInherited, Set<Class<?>> seen) {
        boolean usesSpring = isInherited || refersToSpring(type, new HashSet<>());
        return Stream.concat(Stream.<Class<?>>of(type).filter(_ -> usesSpring),
                ReflectionSupport.findNestedClasses(type, ModifierSupport::isNotStatic).stream().filter(seen::add)
                        .flatMap(inner -> in(inner, usesSpring, seen)));
    }

    private static boolean refersToSpring(Class<?> type, Set<Class<?>> seen) {
        if (isOfSpring(type)) {
            return true;
        }
        var annotations = List.of(type.getDeclaredAnnotations());
        var supertypes =
                Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return Stream.concat(annotations.stream().flatMap(SpringClasses::classesIn),
                Stream.of(type.getDeclaredFields()).map(Field::getType)).anyMatch(SpringClasses::isOfSpring)
                || Stream.concat(supertypes, annotations.stream().map(Annotation::annotationType))
                        .filter(other -> other.getClassLoader() != null && seen.add(other))
                        .anyMatch(other -> refersToSpring(other, seen));
    }

    /** Returns the classes in an annotation's {@code value}. A repeated annotation is such a value too. */
    private static Stream<Class<?>> classesIn(Object value) {
        return switch (value) {
            case Class<?> type -> Stream.of(type);
            case Object[] values -> Stream.of(values).flatMap(SpringClasses::classesIn);
            case Annotation annotation -> ReflectionSupport.findMethod(annotation.annotationType(), "value").stream()
                    .flatMap(method -> classesIn(
                            Objects.requireNonNull(ReflectionSupport.invokeMethod(method, annotation))));
            default -> Stream.empty();
        };
    }

    private static boolean isOfSpring(Class<?> type) {
        return type.getName().startsWith(PACKAGE) || (type.getSuperclass() != null && isOfSpring(type.getSuperclass()));
    }
}
