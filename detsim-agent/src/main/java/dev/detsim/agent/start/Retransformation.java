package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.cache.CachedModules;
import dev.detsim.agent.classfile.Relevance;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/** Rewrites the classes that were loaded before the agent. */
final class Retransformation {
    /**
     * Classes that are redefined even if unchanged: that drops code compiled with the old order of immutable
     * collections.
     */
    private static final String IMMUTABLE = "java/util/ImmutableCollections";

    private final Instrumentation instrumentation;
    private final JdkRewriter jdk;
    private final Relevance relevance;

    Retransformation(Instrumentation instrumentation, JdkRewriter jdk, Relevance relevance) {
        this.instrumentation = instrumentation;
        this.jdk = jdk;
        this.relevance = relevance;
    }

    void run() {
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
        return CachedModules.contains(loaded.getModule())
                ? jdk.changes(loaded) || name.startsWith(IMMUTABLE) || name.startsWith(MutedTransformer.CHANGED_PACKAGE)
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

    /** Retransforms the classes, and throws if the JVM rejects one. */
    void retransform(List<Class<?>> classes) {
        Map.Entry<Class<?>, Throwable> first = tryRetransform(classes).firstEntry();
        if (first != null) {
            throw new IllegalStateException("class [" + first.getKey().getName()
                    + "] cannot be rewritten, because the JVM rejected the change: " + first.getValue(),
                    first.getValue());
        }
    }

    /** Retransforms the classes in bulk, which is many times faster. Returns those that the JVM rejects, found by bisection. */
    SequencedMap<Class<?>, Throwable> tryRetransform(List<Class<?>> classes) {
        SequencedMap<Class<?>, Throwable> rejected = new LinkedHashMap<>();
        try {
            instrumentation.retransformClasses(classes.toArray(Class<?>[]::new));
        } catch (Exception | LinkageError | InternalError e) {
            int half = classes.size() / 2;
            if (half > 0) {
                rejected.putAll(tryRetransform(classes.subList(0, half)));
                rejected.putAll(tryRetransform(classes.subList(half, classes.size())));
            } else if (!isUnusable(e)) {
                rejected.put(classes.getFirst(), e);
            }
        }
        return rejected;
    }

    /** Returns whether the JVM rejected a class because its initializer has failed. No code can use such a class. */
    private static boolean isUnusable(Throwable why) {
        return why instanceof InternalError && String.valueOf(why.getMessage()).endsWith("invalid class");
    }
}
