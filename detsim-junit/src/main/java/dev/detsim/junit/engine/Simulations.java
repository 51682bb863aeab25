package dev.detsim.junit.engine;

import dev.detsim.junit.Simulation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Finds the simulations of a class, including those that are declared wrongly. */
public final class Simulations {
    private static final int CANNOT_RUN = Modifier.PRIVATE | Modifier.STATIC | Modifier.ABSTRACT;

    private Simulations() {
    }

    /** Returns whether a class or one of its inner classes has simulations. */
    static boolean areIn(TestClass owner) {
        return in(owner).findAny().isPresent() || innerClasses(owner).findAny().isPresent();
    }

    /** Returns the tests of a class, inherited ones first. An abstract class leaves those that can run to its subclasses. */
    public static Stream<SimulatedTest> in(TestClass owner) {
        if (!isReadable(owner.type())) {
            return Stream.empty();
        }
        var runnable = isAbstract(owner.type()) ? List.<Method>of() : ReflectionSupport.findMethods(owner.type(),
                method -> (method.getModifiers() & CANNOT_RUN) == 0 && new SimulatedTest(owner, method).isMeant(),
                HierarchyTraversalMode.TOP_DOWN);
        var misplaced = lineage(owner.type()).flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> (method.getModifiers() & CANNOT_RUN) != 0 && !method.isBridge()
                        && AnnotationSupport.isAnnotated(method, Simulation.class));
        return Stream.concat(runnable.stream(), misplaced).map(method -> new SimulatedTest(owner, method));
    }

    /** Returns the names of the simulations of a class. */
    public static List<String> names(Class<?> type) {
        return in(TestClass.of(type)).map(test -> test.method().getName()).toList();
    }

    /** Returns the inner classes that have simulations. An inner class may extend its outer class, and would then contain itself. */
    static Stream<TestClass> innerClasses(TestClass owner) {
        return isAbstract(owner.type()) ? Stream.empty() : lineage(owner.type()).flatMap(Simulations::declaredClasses)
                .filter(type -> TestClass.isInner(type) && !owner.classes().contains(type)).map(owner::inner)
                .filter(Simulations::areIn);
    }

    /** Returns a class and all classes and interfaces that it inherits from. */
    public static Stream<Class<?>> lineage(Class<?> type) {
        var parents = Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return type == Object.class ? Stream.empty()
                : Stream.concat(Stream.of(type), parents.flatMap(Simulations::lineage)).distinct();
    }

    private static boolean isAbstract(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers());
    }

    /** Returns whether all types in the method signatures exist. For a class without simulations, other engines report a missing one. */
    private static boolean isReadable(Class<?> type) {
        try {
            return lineage(type).allMatch(declaring -> declaring.getDeclaredMethods() != null);
        } catch (LinkageError missing) {
            if (ClassFiles.haveSimulations(type)) {
                throw missing;
            }
            return false;
        }
    }

    /** Returns none if one of them needs a library that is missing. */
    private static Stream<Class<?>> declaredClasses(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredClasses());
        } catch (LinkageError missing) {
            return Stream.empty();
        }
    }
}
