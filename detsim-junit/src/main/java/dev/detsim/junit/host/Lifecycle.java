package dev.detsim.junit.host;

import dev.detsim.junit.engine.Annotations;
import java.lang.reflect.Method;
import java.util.List;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The methods that run around a simulation, inside its world, once per seed.
 *
 * @param before before it, those of superclasses first
 * @param after  after it, whatever happened, those of superclasses last
 */
public record Lifecycle(List<Method> before, List<Method> after) {
    static Lifecycle of(Class<?> type) {
        return new Lifecycle(
                find(type, JupiterFeatures.BEFORE_EACH, HierarchyTraversalMode.TOP_DOWN),
                find(type, JupiterFeatures.AFTER_EACH, HierarchyTraversalMode.BOTTOM_UP));
    }

    /** Returns the names of the methods that run before each test of a class. */
    public static List<String> namesBefore(Class<?> type) {
        return of(type).before().stream().map(Method::getName).toList();
    }

    private static List<Method> find(Class<?> type, String annotation, HierarchyTraversalMode order) {
        return ReflectionSupport.findMethods(type, method -> Annotations.isPresent(method, annotation), order);
    }
}
