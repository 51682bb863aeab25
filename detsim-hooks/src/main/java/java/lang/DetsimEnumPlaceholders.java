package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Modifier;
import jdk.internal.misc.Unsafe;

/**
 * Stand-ins for the enum constants in annotations, which the JVM parses once for all processes. A placeholder has only a name, and is
 * created without running the enum's initializer. Each process runs that when it first reads the value.
 */
final class DetsimEnumPlaceholders {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long NAME = U.objectFieldOffset(Enum.class, "name");
    private static final long ORDINAL = U.objectFieldOffset(Enum.class, "ordinal");
    private static final int NO_ORDINAL = -1;

    private DetsimEnumPlaceholders() {
    }

    /** Returns a placeholder for a constant, or null if the enum is abstract and its class file does not list its subclasses. */
    static @Nullable Enum<?> create(Class<?> type, String name) {
        DetsimMode.enterReal();
        try {
            Class<?> concrete = type.isSealed() ? type.getPermittedSubclasses()[0] : type;
            if (Modifier.isAbstract(concrete.getModifiers())) {
                return null;
            }
            Object placeholder = U.allocateInstance(concrete);
            U.putReference(placeholder, NAME, name);
            U.putInt(placeholder, ORDINAL, NO_ORDINAL);
            return (Enum<?>) placeholder;
        } catch (InstantiationException e) {
            throw new InternalError(e);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns whether a value is a placeholder. */
    @SuppressWarnings("EnumOrdinal") // No real constant has a negative ordinal.
    static boolean contains(Enum<?> value) {
        return value.ordinal() == NO_ORDINAL;
    }

    /** Returns the running process's constant for a placeholder. */
    static Enum<?> resolve(Enum<?> placeholder) {
        Class<? extends Enum<?>> type = placeholder.getDeclaringClass();
        Enum<?> constant = type.enumConstantDirectory().get(placeholder.name());
        if (constant == null) {
            throw new EnumConstantNotPresentException(type, placeholder.name());
        }
        return constant;
    }
}
