package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.classfile.ClassOutline;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import jdk.internal.misc.Unsafe;

/**
 * Resets the static fields of the libraries that all worlds share, such as JUnit, Byte Buddy and SLF4J, between the builds of a daemon. Each
 * class returns to the state in which its initializer has left it.
 *
 * <p>An initializer cannot run again, so what it does to other classes must stay too. The state of each class that it has loaded or
 * initialized is therefore copied again when it ends.
 */
final class SharedStatics {
    private static final ClassLoader SYSTEM = ClassLoader.getSystemClassLoader();

    private final Predicate<String> isSharedName;
    /** Caches the answers of {@link #isSharedName}, by binary name. */
    private final Map<String, Boolean> answers = new ConcurrentHashMap<>();
    /** The first state of each class by its binary name, the oldest first; guarded by this. */
    private final LinkedHashMap<String, StaticSnapshot> states = new LinkedHashMap<>();
    /** For each running initializer, by the ID of its thread: the binary names of the classes that it has loaded or initialized. */
    private final Map<Long, ArrayDeque<List<String>>> running = new ConcurrentHashMap<>();
    private final Set<String> withoutState = ConcurrentHashMap.newKeySet();

    /** Copies the state of the classes that are already initialized; {@code isSharedName} tests an internal name. */
    SharedStatics(Predicate<String> isSharedName) {
        this.isSharedName = isSharedName;
        copy(DetsimLoggerHooks.class); // It remembers that SLF4J has been set up.
        initializedClasses().forEach(this::copy);
    }

    /** Returns whether the class with this binary or internal name is shared. */
    boolean has(String name) {
        Boolean answer = answers.get(name);
        if (answer == null) {
            answer = isSharedName.test(name.replace('.', '/'));
            answers.put(name, answer);
        }
        return answer;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean has(Class<?> type) {
        return DetsimProjectHooks.realLoader(type) == SYSTEM && has(type.getName());
    }

    /** Notes that the calling thread loads a shared class. */
    void loading(String name) {
        var initializers = running.get(thread());
        if (initializers != null) {
            initializers.element().add(name.replace('/', '.'));
        }
    }

    /** Notes that the calling thread starts the initializer of a shared class. */
    void initializing() {
        running.computeIfAbsent(thread(), _ -> new ArrayDeque<>()).push(new ArrayList<>());
    }

    /** Copies the state that the initializer of a shared class has left. */
    void initialized(Class<?> type) {
        var initializers = running.get(thread());
        List<String> nested = initializers == null ? List.of() : initializers.pop();
        if (initializers != null && initializers.isEmpty()) {
            running.remove(thread());
        } else if (initializers != null) {
            initializers.element().addAll(nested);
            initializers.element().add(type.getName());
        }
        if (has(type)) {
            nested.stream().distinct().forEach(this::copyIfInitialized);
            copy(type);
        }
    }

    private static long thread() {
        return DetsimLockHooks.uniqueId(Thread.currentThread());
    }

    private void copyIfInitialized(String name) {
        try {
            Class<?> type = Class.forName(name, false, SYSTEM);
            if (!Unsafe.getUnsafe().shouldBeInitialized(type)) {
                copy(type);
            }
        } catch (ClassNotFoundException | LinkageError unusable) {
            // Such a class has no state.
        }
    }

    /** Reflection loads classes, so the lock must not be held meanwhile. */
    private void copy(Class<?> type) {
        var state = StaticSnapshot.of(type, this::has);
        synchronized (this) {
            states.putLast(type.getName(), state);
        }
    }

    private List<Class<?>> initializedClasses() {
        var initialized = new ArrayList<Class<?>>();
        for (Class<?> type : DetsimOldObjects.loadedClasses.get()) {
            if (!type.isArray() && !type.isHidden() && has(type) && !Unsafe.getUnsafe().shouldBeInitialized(type)) {
                initialized.add(type);
            }
        }
        return initialized;
    }

    /** Resets all classes. If several copies have the same object, the oldest counts, which no build has changed yet. */
    void reset() {
        LinkedHashMap<String, StaticSnapshot> known;
        synchronized (this) {
            known = new LinkedHashMap<>(states);
        }
        known.sequencedValues().reversed().forEach(StaticSnapshot::restore);
        for (Class<?> type : initializedClasses()) {
            if (!known.containsKey(type.getName()) && !withoutState.contains(type.getName())) {
                resetWithoutInitializer(type);
            }
        }
    }

    private void resetWithoutInitializer(Class<?> type) {
        var zeroed = StaticSnapshot.zeroed(type);
        byte[] file = zeroed.isEmpty() ? null : ClassFileReader.read(type);
        if (file == null || ClassOutline.of(file).method("<clinit>", "()V").isPresent()) {
            withoutState.add(type.getName());
        } else {
            zeroed.restore();
            copy(type);
        }
    }
}
