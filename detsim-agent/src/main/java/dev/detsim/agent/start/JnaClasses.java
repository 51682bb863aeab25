package dev.detsim.agent.start;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

/** The classes that a simulated process has mapped directly with JNA. Their native methods have bodies from then on. */
final class JnaClasses implements DetsimJnaHooks.Bodies {
    private final Set<Class<?>> mapped = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private final Retransformation retransformation;

    private JnaClasses(Retransformation retransformation) {
        this.retransformation = retransformation;
    }

    /** Call after the hooks are defined. The caller cannot name their types, because the JVM verifies it earlier. */
    static void install(Retransformation retransformation) {
        DetsimJnaHooks.bodies = new JnaClasses(retransformation);
    }

    /** Parallel worlds wait until the class is rewritten. */
    @Override
    public synchronized void add(Class<?> type) {
        if (mapped.add(type)) {
            retransformation.retransform(List.of(type));
        }
    }

    @Override
    public boolean has(Class<?> type) {
        return mapped.contains(type);
    }
}
