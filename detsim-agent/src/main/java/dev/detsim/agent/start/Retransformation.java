package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.cache.CachedModules;
import dev.detsim.agent.cache.JdkCache;
import dev.detsim.agent.classfile.Relevance;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;

/** Rewrites the classes that were loaded before the agent. */
final class Retransformation implements Runnable {
    /**
     * Classes that are redefined even if unchanged: that drops code compiled with the old order of immutable
     * collections.
     */
    private static final String IMMUTABLE = "java/util/ImmutableCollections";

    private final Instrumentation instrumentation;
    private final JdkCache cache;
    private final Relevance relevance;

    Retransformation(Instrumentation instrumentation, JdkCache cache, Relevance relevance) {
        this.instrumentation = instrumentation;
        this.cache = cache;
        this.relevance = relevance;
    }

    @Override
    public void run() {
        List<Class<?>> classes = new ArrayList<>();
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (!loaded.isHidden() && instrumentation.isModifiableClass(loaded) && isConcerned(loaded)) {
                classes.add(loaded);
            }
        }
        retransform(classes);
    }

    private boolean isConcerned(Class<?> loaded) {
        String name = loaded.getName().replace('.', '/');
        if (Exclusions.contains(name) || ClassPath.isForeign(loaded.getModule())) {
            return false;
        }
        return CachedModules.contains(loaded.getModule()) ? cache.knows(name) || name.startsWith(IMMUTABLE)
                : DetsimClasses.on && loaded.getClassLoader() != null || isConcerned(name, loaded);
    }

    /** A class whose class file cannot be had is looked at by the transformer. */
    private boolean isConcerned(String name, Class<?> loaded) {
        try {
            byte[] classFile = ClassFileReader.read(loaded);
            return classFile == null || relevance.concerns(name, classFile);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            return true;
        }
    }

    /** In bulk, which is many times faster; if the JVM refuses, halves show which class is refused. */
    void retransform(List<Class<?>> classes) {
        try {
            instrumentation.retransformClasses(classes.toArray(Class<?>[]::new));
        } catch (Exception | LinkageError | InternalError e) {
            if (classes.size() == 1) {
                refused(classes.getFirst(), e);
                return;
            }
            int half = classes.size() / 2;
            retransform(classes.subList(0, half));
            retransform(classes.subList(half, classes.size()));
        }
    }

    /** A class whose initialiser has failed can be used by nobody any more, and the JVM changes none of those. */
    private static void refused(Class<?> type, Throwable why) {
        if (!(why instanceof InternalError) || !String.valueOf(why.getMessage()).endsWith("invalid class")) {
            throw new IllegalStateException(
                    "class [" + type.getName() + "] cannot be rewritten, because the JVM rejected the change: "
                            + why,
                    why);
        }
    }
}
