package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A test class, with the classes around it if it is an inner class.
 *
 * @param outer the class through which an inner class was found, which may have inherited it
 */
public record TestClass(Optional<TestClass> outer, Class<?> type) {
    /** Returns a class inside the classes that declare it. */
    public static TestClass of(Class<?> type) {
        return new TestClass(isInner(type) ? Optional.of(of(type.getEnclosingClass())) : Optional.empty(), type);
    }

    /** Returns the last of these classes, inside the others. */
    public static TestClass of(List<? extends Class<?>> classes) {
        int last = classes.size() - 1;
        return last == 0 ? of(classes.get(0)) : of(classes.subList(0, last)).inner(classes.get(last));
    }

    /** Loads the classes with these names, outermost first; empty if one is missing. */
    static Optional<TestClass> load(List<String> names) {
        var classes =
                names.stream().flatMap(name -> ReflectionSupport.tryToLoadClass(name).toOptional().stream()).toList();
        return classes.isEmpty() || classes.size() < names.size() ? Optional.empty() : Optional.of(of(classes));
    }

    static boolean isInner(Class<?> type) {
        return !Modifier.isStatic(type.getModifiers()) && type.getEnclosingClass() != null;
    }

    TestClass inner(Class<?> inner) {
        return new TestClass(Optional.of(this), inner);
    }

    /** Returns the classes around this one, outermost first, followed by this one. */
    public List<Class<?>> classes() {
        return Stream.<Class<?>>concat(outer.stream().flatMap(around -> around.classes().stream()), Stream.of(type))
                .toList();
    }

    /** Returns the {@link #classes} as the elements whose annotations apply to this class. */
    List<AnnotatedElement> path() {
        return List.copyOf(classes());
    }

    /** Returns the {@link Simulation} annotation of this class, or else of the nearest class around it. */
    Optional<Simulation> simulation() {
        return AnnotationSupport.findAnnotation(type, Simulation.class).or(() -> outer.flatMap(TestClass::simulation));
    }

    @Override
    public String toString() {
        return classes().stream().map(Class::getName).collect(Collectors.joining("/"));
    }
}
