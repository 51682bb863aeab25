package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import jdk.internal.misc.Unsafe;

/** Compares the values of a cache by their final fields, because the program's {@code equals} must not run. Mutable objects must be identical. */
final class DetsimValueEquality {
    /** Maximum depth of references. Deeper values count as different, which also ends a cycle. */
    private static final int DEPTH = 12;

    private DetsimValueEquality() {
    }

    static boolean areEqual(Object one, Object other) {
        DetsimMode.enterReal();
        try {
            return areEqual(one, other, DEPTH, false);
        } catch (ReflectiveOperationException | LinkageError fieldTypeIsMissing) {
            return false;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** An array is a value only inside an object that defines its own equality, such as an immutable list. */
    private static boolean areEqual(@Nullable Object one, @Nullable Object other, int depth, boolean comparesArrays)
            throws ReflectiveOperationException {
        if (one == other || one == null || other == null || one.getClass() != other.getClass() || depth == 0) {
            return one == other;
        }
        Class<?> type = one.getClass();
        if (DetsimValueClasses.isOfJdk(type)) {
            return one.equals(other);
        }
        if (type.isArray()) {
            return comparesArrays && haveEqualElements(one, other, depth - 1);
        }
        return haveEqualFields(one, other, depth - 1);
    }

    private static boolean haveEqualElements(Object one, Object other, int depth) throws ReflectiveOperationException {
        boolean areEqual = Array.getLength(one) == Array.getLength(other);
        for (int i = 0; areEqual && i < Array.getLength(one); i++) {
            areEqual = areEqual(Array.get(one, i), Array.get(other, i), depth, true);
        }
        return areEqual;
    }

    /** An object without fields has only its identity. */
    private static boolean haveEqualFields(Object one, Object other, int depth) throws ReflectiveOperationException {
        Class<?> type = one.getClass();
        boolean definesEquality =
                !type.isRecord() && DetsimOverrides.overrides(type, Object.class, "equals",
                        MethodType.methodType(boolean.class, Object.class));
        boolean hasFields = false;
        for (Class<?> declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            for (Field field : declaring.getDeclaredFields()) {
                // The JDK's immutable maps inherit the fields in which AbstractMap keeps its views.
                if (!Modifier.isStatic(field.getModifiers()) && declaring != AbstractMap.class) {
                    hasFields = true;
                    if (!Modifier.isFinal(field.getModifiers())
                            || !areEqual(valueOf(field, one), valueOf(field, other), depth, definesEquality)) {
                        return false;
                    }
                }
            }
        }
        return hasFields;
    }

    /** Reflection would initialize the class for the JVM, and needs access to it. */
    private static @Nullable Object valueOf(Field field, Object owner) {
        Unsafe unsafe = Unsafe.getUnsafe();
        long offset = unsafe.objectFieldOffset(field);
        Class<?> type = field.getType();
        if (!type.isPrimitive()) {
            return unsafe.getReference(owner, offset);
        } else if (type == long.class || type == double.class) {
            return unsafe.getLong(owner, offset);
        } else if (type == int.class || type == float.class) {
            return unsafe.getInt(owner, offset);
        } else if (type == short.class || type == char.class) {
            return unsafe.getShort(owner, offset);
        }
        return unsafe.getByte(owner, offset);
    }
}
