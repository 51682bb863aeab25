package dev.detsim.core.run;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Hashes the objects that a body has captured. They outlive a run, so a body that changes them must not be run again unasked. */
public final class CapturedState {
    /** Maximum number of values that are examined, the nearest to the body first. */
    private static final int MOST_VALUES = 100_000;

    /** Reading a field or an element creates new objects of most of these classes, so their identity means nothing. */
    private static final Set<Class<?>> IMMUTABLE = Set.of(String.class, Boolean.class, Character.class, Byte.class,
            Short.class, Integer.class, Long.class, Float.class, Double.class);

    private final Deque<Object> pending = new ArrayDeque<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private long hash;
    private int values;

    private CapturedState() {
    }

    /** Returns a hash of the values that a body can reach through its fields. */
    public static long hash(Object body) {
        CapturedState state = new CapturedState();
        state.add(body);
        while (!state.pending.isEmpty()) {
            try {
                state.examine(state.pending.remove());
            } catch (IllegalAccessException | RuntimeException | LinkageError unreadable) {
                state.fold(unreadable.getClass().getName());
            }
        }
        return state.hash;
    }

    private void add(@Nullable Object value) {
        if (values++ >= MOST_VALUES) {
            return;
        }
        if (value == null || IMMUTABLE.contains(value.getClass())) {
            fold(String.valueOf(value));
        } else {
            fold(Integer.toString(System.identityHashCode(value)));
            if (!(value instanceof ClassLoader || value instanceof Thread) && seen.add(value)) {
                pending.add(value);
            }
        }
    }

    /** The JDK's fields are inaccessible and include caches, so its objects are read through their methods. */
    private void examine(Object value) throws IllegalAccessException {
        Class<?> type = value.getClass();
        if (type.isArray()) {
            for (int i = 0; i < Math.min(Array.getLength(value), MOST_VALUES); i++) {
                add(Array.get(value, i));
            }
        } else if (!isOfJdk(type)) {
            addFields(value);
        } else if (value instanceof Collection<?> elements) {
            elements.stream().limit(MOST_VALUES).forEach(this::add);
        } else if (value instanceof Map<?, ?> map) {
            map.keySet().stream().limit(MOST_VALUES).forEach(this::add);
            map.values().stream().limit(MOST_VALUES).forEach(this::add);
        } else if (value instanceof AtomicReference<?> reference) {
            add(reference.get());
        } else {
            fold(value.toString());
        }
    }

    private void addFields(Object value) throws IllegalAccessException {
        for (Class<?> type = value.getClass(); !isOfJdk(type); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    add(field.get(value));
                }
            }
        }
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    private void fold(String text) {
        hash = 1_000_003 * hash + text.hashCode() + 1;
    }
}
