package dev.detsim.agent.start;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * A copy of the static fields of one class, and of the objects that they lead to, which can be written back.
 *
 * <p>It follows arrays, instances of shared classes, and the JDK's data structures, such as collections and atomic variables. Any other object,
 * such as a stream or an executor, has a life of its own. The copy takes no identity hash, which would stay with the object.
 */
final class StaticSnapshot {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** Mockito's record of the classes that it has generated or changed. Those of libraries outlive a build, so the record must too. */
    private static final String MOCK_CLASSES = "org.mockito.internal.creation.bytebuddy.TypeCachingBytecodeGenerator";

    private final Predicate<Class<?>> isShared;
    private final List<Runnable> writes = new ArrayList<>();
    private final VisitedObjects found = new VisitedObjects();

    private StaticSnapshot(Predicate<Class<?>> isShared) {
        this.isShared = isShared;
    }

    /** Returns the current state of a class. */
    static StaticSnapshot of(Class<?> type, Predicate<Class<?>> isShared) {
        var state = new StaticSnapshot(isShared);
        for (Field field : DetsimFields.declared(type, true)) {
            state.copy(field, U.staticFieldBase(field), U.staticFieldOffset(field));
        }
        for (int next = 0; next < state.found.size(); next++) {
            state.copyContent(state.found.get(next));
        }
        return state;
    }

    /** Returns the first state of a class without an initializer, whose variables start with zero. */
    static StaticSnapshot zeroed(Class<?> type) {
        var state = new StaticSnapshot(_ -> false);
        for (Field field : DetsimFields.declared(type, true)) {
            if (!Modifier.isFinal(field.getModifiers())) {
                state.remember(field.getType(), U.staticFieldBase(field), U.staticFieldOffset(field), null, 0);
            }
        }
        return state;
    }

    /** Returns whether there is nothing to write back. */
    boolean isEmpty() {
        return writes.isEmpty();
    }

    /** Writes the copy back. No other thread may use the class meanwhile. */
    void restore() {
        writes.forEach(Runnable::run);
    }

    @SuppressWarnings("SuspiciousSystemArraycopy")
    private void copyContent(Object object) {
        if (object.getClass().isArray()) {
            int length = Array.getLength(object);
            Object copy = Array.newInstance(object.getClass().getComponentType(), length);
            System.arraycopy(object, 0, copy, 0, length);
            writes.add(() -> System.arraycopy(copy, 0, object, 0, length));
            for (Object element : copy instanceof Object[] elements ? elements : new Object[0]) {
                follow(element);
            }
        }
        for (Class<?> level = object.getClass(); level != null; level = level.getSuperclass()) {
            if (isData(level)) {
                for (Field field : DetsimFields.declared(level, false)) {
                    copy(field, object, U.objectFieldOffset(field));
                }
            }
        }
    }

    private void copy(Field field, Object base, long offset) {
        Class<?> type = field.getType();
        Object reference = type.isPrimitive() ? null : U.getReferenceVolatile(base, offset);
        follow(reference);
        if (!Modifier.isFinal(field.getModifiers())) {
            remember(type, base, offset, reference, type.isPrimitive() ? DetsimFields.bits(base, offset, type) : 0);
        }
    }

    private void remember(Class<?> type, Object base, long offset, @Nullable Object reference, long bits) {
        writes.add(type.isPrimitive() ? () -> DetsimFields.setBits(base, offset, type, bits)
                : () -> U.putReferenceVolatile(base, offset, reference));
    }

    private void follow(@Nullable Object object) {
        if (object != null && (object.getClass().isArray() || isData(object.getClass()))) {
            found.add(object);
        }
    }

    private boolean isData(Class<?> type) {
        return switch (type.getPackageName()) {
            case "java.util", "java.util.concurrent" -> !hasThreads(type.getNestHost());
            case "java.util.concurrent.atomic" -> true;
            case "java.lang" -> Appendable.class.isAssignableFrom(type);
            default -> isShared.test(type) && !type.getName().equals(MOCK_CLASSES);
        };
    }

    private static boolean hasThreads(Class<?> type) {
        return Executor.class.isAssignableFrom(type) || type == Executors.class || type == Timer.class;
    }
}
