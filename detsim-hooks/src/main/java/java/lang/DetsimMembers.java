package java.lang;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import jdk.internal.misc.Unsafe;

/**
 * Private members of the JDK, by name. Hooks ask for them here, or {@code Unsafe.objectFieldOffset}, with constants only: so the agent
 * finds every name in their class files, and tells all that another JDK lacks at once. Nothing here initialises a class, but for {@link #constant}.
 */
public final class DetsimMembers {
    private static final Unsafe U = Unsafe.getUnsafe();

    private DetsimMembers() {
    }

    /** A class of the JDK. */
    static Class<?> type(String name) {
        try {
            return Class.forName(name, false, null);
        } catch (ClassNotFoundException e) {
            throw missing(name, e);
        }
    }

    /** Where an object has this field. */
    static long offset(String owner, String name) {
        return U.objectFieldOffset(type(owner), name);
    }

    /** A field, static or not. */
    static Field field(String owner, String name) {
        try {
            return type(owner).getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw missing(owner + "." + name, e);
        }
    }

    /** The value of a static field of an initialised class. */
    static Object value(String owner, String name) {
        Field field = field(owner, name);
        return U.getReference(U.staticFieldBase(field), U.staticFieldOffset(field));
    }

    /** The value of a constant that the JDK gets from the machine; its class is initialised then. */
    static int constant(String owner, String name) {
        Field field = field(owner, name);
        try {
            field.setAccessible(true);
            return field.getInt(null);
        } catch (IllegalAccessException e) {
            throw new InternalError(e);
        }
    }

    /** The lookup that may do everything. */
    static MethodHandles.Lookup trusted() {
        return (MethodHandles.Lookup) value("java.lang.invoke.MethodHandles$Lookup", "IMPL_LOOKUP");
    }

    /** A static method. The pollers of sockets start threads when they are initialised, which is left to the first call. */
    static MethodHandle method(String owner, String name, String descriptor) {
        Class<?> type = type(owner);
        try {
            return asItself(type).findStatic(type, name, MethodType.fromMethodDescriptorString(descriptor, null));
        } catch (ReflectiveOperationException e) {
            throw missing(owner + "." + name + descriptor, e);
        }
    }

    /** A method of objects, even of those whose class overrides it. */
    static MethodHandle special(String owner, String name, String descriptor) {
        Class<?> type = type(owner);
        try {
            return asItself(type).findSpecial(type, name, MethodType.fromMethodDescriptorString(descriptor, null),
                    type);
        } catch (ReflectiveOperationException e) {
            throw missing(owner + "." + name + descriptor, e);
        }
    }

    /** A constructor. */
    static MethodHandle constructor(String owner, String descriptor) {
        Class<?> type = type(owner);
        try {
            return asItself(type).findConstructor(type, MethodType.fromMethodDescriptorString(descriptor, null));
        } catch (ReflectiveOperationException e) {
            throw missing(owner + descriptor, e);
        }
    }

    /** The lookup of a class of the JDK finds what is there, where others find hooks: see {@link DetsimReflectionHooks}. */
    private static MethodHandles.Lookup asItself(Class<?> type) {
        return trusted().in(type);
    }

    private static InternalError missing(String member, ReflectiveOperationException e) {
        return new InternalError("this JDK has no [" + member + "]: detsim does not support this JDK build", e);
    }

    /** Returns the offset of a field of any class, or 0 if the class does not declare it. Unlike reflection, this loads no class. */
    static long offsetIfPresent(Class<?> type, String name) {
        try {
            return Unsafe.getUnsafe().objectFieldOffset(type, name);
        } catch (InternalError absent) {
            return 0;
        }
    }
}
