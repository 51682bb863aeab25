package dev.detsim.junit.engine;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.entry.ClassFiles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the methods of a class that are annotated with {@link Simulation}. */
public final class Simulations {
    private Simulations() {
    }

    /** Whether the class has something to look at, be it well-formed or not. */
    static boolean isIn(Class<?> type) {
        return isReadable(type) && (hasSimulations(type) || inner(type).findAny().isPresent());
    }

    /** Whether all that its methods refer to is there. If that of an ordinary class is missing, it is for other engines to say so. */
    private static boolean isReadable(Class<?> type) {
        try {
            lineage(type).forEach(Class::getDeclaredMethods);
            return true;
        } catch (LinkageError missing) {
            if (ClassFiles.haveSimulations(type)) {
                throw missing;
            }
            return false;
        }
    }

    /** Those that could be run, inherited ones first; what a subclass overrides is not among them. */
    static List<Method> of(Class<?> type) {
        return ReflectionSupport.findMethods(type, method -> isSimulation(method) && !isMisplaced(method),
                HierarchyTraversalMode.TOP_DOWN);
    }

    /** Returns the names of the methods that could be run. */
    public static List<String> names(Class<?> type) {
        return of(type).stream().map(Method::getName).toList();
    }

    /** Those that can never be run, of the class and all that it inherits from. */
    static Stream<Method> misplaced(Class<?> type) {
        return lineage(type).flatMap(declaring -> Arrays.stream(declaring.getDeclaredMethods()))
                .filter(method -> isSimulation(method) && isMisplaced(method));
    }

    /** Returns all methods that get a verdict, runnable or not. An abstract class leaves the runnable ones to its subclasses. */
    static Stream<Method> all(Class<?> type) {
        return Stream.concat(Modifier.isAbstract(type.getModifiers()) ? Stream.empty() : of(type).stream(),
                misplaced(type));
    }

    /** Returns its inner classes with simulations, including those that an outer class inherits. */
    static Stream<Class<?>> inner(Class<?> type) {
        // An inner class may extend its outer class, and would then contain itself.
        return isInner(type) ? declaredInner(type) : lineage(type).flatMap(Simulations::declaredInner);
    }

    private static Stream<Class<?>> declaredInner(Class<?> type) {
        return Arrays.stream(nested(type)).filter(nested -> isInner(nested) && isReadable(nested)
                && (hasSimulations(nested) || declaredInner(nested).findAny().isPresent()));
    }

    private static boolean hasSimulations(Class<?> type) {
        return misplaced(type).findAny().isPresent() || !of(type).isEmpty();
    }

    /** None if one of them needs a library that is not there: such a class is for those who have it. */
    private static Class<?>[] nested(Class<?> type) {
        try {
            return type.getDeclaredClasses();
        } catch (LinkageError missing) {
            return new Class<?>[0];
        }
    }

    /** Tests of other engines that ask for a world. */
    static Stream<Method> strays(Class<?> type) {
        return !isReadable(type) ? Stream.empty()
                : Arrays.stream(type.getDeclaredMethods()).filter(Simulations::isStray);
    }

    static boolean isStray(Method method) {
        return List.of(method.getParameterTypes()).contains(Sim.class) && !isSimulation(method)
                && Jupiter.testsOfOthers(method).findAny().isPresent();
    }

    static boolean isInner(Class<?> type) {
        return type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers());
    }

    /** The class and all classes and interfaces that it inherits from. */
    static Stream<Class<?>> lineage(Class<?> type) {
        var lineage = new LinkedHashSet<Class<?>>();
        collect(type, lineage);
        return lineage.stream();
    }

    private static void collect(@Nullable Class<?> type, Set<Class<?>> lineage) {
        if (type != null && type != Object.class && lineage.add(type)) {
            collect(type.getSuperclass(), lineage);
            Arrays.stream(type.getInterfaces()).forEach(parent -> collect(parent, lineage));
        }
    }

    private static boolean isSimulation(Method method) {
        return method.isAnnotationPresent(Simulation.class) && !method.isBridge();
    }

    private static boolean isMisplaced(Method method) {
        return (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.ABSTRACT)) != 0;
    }
}
