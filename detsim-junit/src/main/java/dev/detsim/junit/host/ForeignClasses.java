package dev.detsim.junit.host;

import dev.detsim.core.run.Worlds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Test classes that a framework has loaded with class loaders of its own. As the context class loader, it lets engines discover those classes
 * instead of their namesakes on the class path. As a listener, it runs each of them with its own loader as the context class loader.
 */
public final class ForeignClasses extends ClassLoader implements TestExecutionListener {
    private final List<Class<?>> classes;
    private final Deque<ClassLoader> enclosing = new ArrayDeque<>();

    private ForeignClasses(ClassLoader classPath, List<Class<?>> classes) {
        super(classPath);
        this.classes = classes;
    }

    /** Runs code that starts a {@link WorldLauncher}, and lets that launcher find these classes and their nested classes. */
    public static void use(ClassLoader classPath, List<Class<?>> classes, Runnable launch) {
        ClassLoader before = Worlds.currentThread().getContextClassLoader();
        setContext(new ForeignClasses(classPath, classes));
        try {
            launch.run();
        } finally {
            setContext(before);
        }
    }

    /** Returns the loader and listener that the calling thread has during {@link #use}. */
    public static Optional<ForeignClasses> inUse() {
        return Worlds.currentThread().getContextClassLoader() instanceof ForeignClasses inUse ? Optional.of(inUse)
                : Optional.empty();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return classes.stream().filter(type -> (name + "$").startsWith(type.getName() + "$")).findFirst()
                .map(Class::getClassLoader).orElse(getParent()).loadClass(name);
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        setContext(getParent());
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        foreignLoader(test).ifPresent(loader -> {
            enclosing.push(Worlds.currentThread().getContextClassLoader());
            setContext(loader);
        });
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (foreignLoader(test).isPresent()) {
            setContext(enclosing.pop());
        }
    }

    /** Another discovery may follow. */
    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        setContext(this);
    }

    private Optional<ClassLoader> foreignLoader(TestIdentifier test) {
        return test.getSource().filter(ClassSource.class::isInstance)
                .map(source -> ((ClassSource) source).getJavaClass().getClassLoader())
                .filter(loader -> classes.stream().anyMatch(type -> loader.equals(type.getClassLoader())));
    }

    private static void setContext(ClassLoader loader) {
        Worlds.currentThread().setContextClassLoader(loader);
    }
}
