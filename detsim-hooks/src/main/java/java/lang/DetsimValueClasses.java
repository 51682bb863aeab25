package java.lang;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/**
 * Tells objects that are values: whoever sees one sees it whole, in whatever order (JLS 17.5). Those of
 * records and enums are, and those that have final fields only, each of which holds a number or a value.
 */
final class DetsimValueClasses {
    private static final int DEPTH = 3;
    private static final DetsimClassSet VALUES = new DetsimClassSet();
    private static final DetsimClassSet OTHERS = new DetsimClassSet();
    private static final DetsimClassSet WITH_FINALS = new DetsimClassSet();
    private static final DetsimClassSet WITHOUT_FINALS = new DetsimClassSet();

    private DetsimValueClasses() {
    }

    static boolean isValue(Object o) {
        if (o == null || o.getClass().isArray() || OTHERS.has(o.getClass())) {
            return false;
        }
        return VALUES.has(o.getClass()) || learn(o.getClass());
    }

    /** Returns whether an object has a final field through which it may reach mutable objects. */
    static boolean hasFinalReferences(Object o) {
        if (o == null || WITHOUT_FINALS.has(o.getClass())) {
            return false;
        }
        if (!WITH_FINALS.has(o.getClass())) {
            DetsimMode.enterReal();
            try {
                (declaresFinalReferences(o.getClass()) ? WITH_FINALS : WITHOUT_FINALS).add(o.getClass());
            } finally {
                DetsimMode.exitReal();
            }
        }
        return WITH_FINALS.has(o.getClass());
    }

    private static boolean declaresFinalReferences(Class<?> type) {
        try {
            for (Class<?> c = type; c != null && !isOfJdk(c); c = c.getSuperclass()) {
                for (Field field : c.getDeclaredFields()) {
                    if (Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())
                            && !field.getType().isPrimitive() && !isOfJdk(field.getType())) {
                        return true;
                    }
                }
            }
            return false;
        } catch (LinkageError fieldTypeIsMissing) {
            return true;
        }
    }

    private static boolean learn(Class<?> type) {
        DetsimMode.enterReal();
        try {
            boolean isValue = isValue(type, DEPTH);
            (isValue ? VALUES : OTHERS).add(type);
            return isValue;
        } catch (LinkageError fieldTypeIsMissing) {
            OTHERS.add(type);
            return false;
        } finally {
            DetsimMode.exitReal();
        }
    }

    private static boolean isValue(Class<?> type, int depth) {
        if (type.isPrimitive() || type.isEnum() || type.isRecord() || isOfJdk(type)) {
            return true;
        }
        return type.isArray() ? type.componentType().isPrimitive() || isValue(type.componentType(), depth)
                : depth > 0 && !type.isInterface() && hasOnlyValues(type, depth - 1);
    }

    static boolean isOfJdk(Class<?> type) {
        return type == String.class || type == Class.class || type.getPackageName().equals("java.time")
                || type.getPackageName().equals("java.math")
                || Number.class.isAssignableFrom(type) && type.getPackageName().equals("java.lang")
                || type == Boolean.class || type == Character.class || type == java.util.UUID.class;
    }

    /** One without a field is no value: there is a reason why there should be one of it only. */
    private static boolean hasOnlyValues(Class<?> type, int depth) {
        int count = 0;
        for (Class<?> c = type; c != null && c != Object.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    count++;
                    if (!Modifier.isFinal(field.getModifiers()) || !isValue(field.getType(), depth)) {
                        return false;
                    }
                }
            }
        }
        return count > 0;
    }
}
