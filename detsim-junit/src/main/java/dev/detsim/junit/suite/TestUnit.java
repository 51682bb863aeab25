package dev.detsim.junit.suite;

import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestEngine;

/**
 * The part of an engine's tree that shares a world: usually one top-level class, and otherwise several top-level nodes.
 *
 * @param engine     the class of the engine
 * @param roots      the IDs of the top-level nodes; empty for a single class
 * @param classes    the names of the classes of those nodes
 * @param methods    the names of the tests by ID; empty if a single class has IDs that {@link TestMethod} can read
 * @param joined     for a joint run, the number of worlds in which its tests have run separately; otherwise 0
 */
record TestUnit(Class<?> engine, List<String> roots, List<String> classes, Map<String, TestMethod> methods,
        int joined) {
    /** Returns the unit of a single class. */
    static TestUnit ofClass(Class<?> engine) {
        return new TestUnit(engine, List.of(), List.of(), Map.of(), 0);
    }

    TestUnit naming(Map<String, TestMethod> names) {
        return new TestUnit(engine, roots, classes, names, joined);
    }

    /** Returns whether its tests now run together to check what outlives their classes. */
    boolean isJoint() {
        return joined > 0;
    }

    /** Returns whether each top-level node is a class. Cucumber's are files. */
    boolean hasOnlyClasses() {
        return classes.size() == roots.size();
    }

    boolean isSingleClass() {
        return roots.isEmpty();
    }

    /** Returns whether the names of its tests are those of Java methods in one class and its nested classes. */
    boolean hasJavaNames() {
        return isSingleClass() && methods.isEmpty();
    }

    /** Returns the name of the test that has this ID, or that contains it. */
    Optional<TestMethod> methodOf(String id) {
        return Optional.ofNullable(methods.get(id))
                .or(() -> id.contains("/") ? methodOf(id.substring(0, id.lastIndexOf('/'))) : Optional.empty());
    }

    /** Returns a new engine. */
    TestEngine newEngine() {
        return create(engine);
    }

    /** Creates an engine as the JUnit Platform does. */
    static TestEngine create(Class<?> engine) {
        try {
            return (TestEngine) engine.getConstructor().newInstance();
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("cannot create the test engine [" + engine.getName() + "]", e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create the test engine [" + engine.getName()
                    + "]: expected a public class with a public constructor without parameters", e);
        }
    }
}
