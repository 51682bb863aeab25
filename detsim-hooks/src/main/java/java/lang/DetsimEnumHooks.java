package java.lang;

import java.lang.Enum.EnumDesc;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import jdk.internal.misc.Unsafe;

/**
 * The hooks of enums whose constants exist once in each process. The JDK keeps the first constant that it meets: in
 * annotations, which are parsed once in a JVM, and at the call sites of switches.
 */
public final class DetsimEnumHooks {
    private static final Unsafe U = Unsafe.getUnsafe();

    private DetsimEnumHooks() {
    }

    /** Looked for when a switch over such an enum is first run. */
    private static final class Labels {
        static final long DESCRIPTIONS;

        static {
            DetsimMode.enterReal();
            try {
                DESCRIPTIONS =
                        DetsimMembers.offset("java.lang.runtime.SwitchBootstraps$ResolvedEnumLabels", "enumDescs");
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** A value of an annotation, as the running process has it. Arrays are copied, for they may be those that are kept. */
    public static Object ofProcess(Object value) {
        if (value instanceof Enum<?> constant) {
            return own(constant);
        }
        if (!(value instanceof Enum<?>[] constants) || constants.length == 0
                || !DetsimEnumPlaceholders.contains(constants[0]) && !isOfProcess(constants[0])) {
            return value;
        }
        Enum<?>[] all = constants.clone();
        for (int i = 0; i < all.length; i++) {
            all[i] = own(all[i]);
        }
        return all;
    }

    /** Replaces {@code Enum.valueOf} in the parser of annotations. */
    public static <E extends Enum<E>> Enum<?> parsed(Class<E> type, String name) {
        boolean isPerProcess = DetsimHolderTable.current() != DetsimHolderTable.OUTSIDE && prototype(type) != null;
        Enum<?> placeholder = isPerProcess ? DetsimEnumPlaceholders.create(type, name) : null;
        return placeholder != null ? placeholder : Enum.valueOf(type, name);
    }

    /** Replaces {@code Method.getDefaultValue}, whose result comes from the parser of annotations. */
    public static Object defaultValue(Method member) {
        return ofProcess(member.getDefaultValue());
    }

    private static Enum<?> own(Enum<?> constant) {
        if (DetsimEnumPlaceholders.contains(constant)) {
            return DetsimEnumPlaceholders.resolve(constant);
        }
        Object[] all = constants(constant.getDeclaringClass());
        return all == null ? constant : (Enum<?>) all[constant.ordinal()];
    }

    /** Guard: whether a value is a constant that another process has, too. */
    public static boolean isOfProcess(Object value) {
        return value instanceof Enum<?> constant && hasOwnConstants(constant.getDeclaringClass());
    }

    /** {@code SwitchBootstraps$ResolvedEnumLabels.test} without what it keeps. */
    public static boolean isLabel(Object labels, Integer index, Object value) {
        EnumDesc<?>[] all = (EnumDesc<?>[]) U.getReference(labels, Labels.DESCRIPTIONS);
        EnumDesc<?> label = all[index];
        Enum<?> constant = (Enum<?>) value;
        return label.constantName().equals(constant.name())
                && label.constantType().descriptorString().equals(constant.getDeclaringClass().descriptorString());
    }

    /** {@code Class.getEnumConstantsShared}; null for an enum whose constants all processes share. */
    public static Object[] constants(Class<?> type) {
        DetsimHolder holder = enumHolder(type);
        if (holder == null) {
            return null;
        }
        if (holder.constants == null) {
            Object[] values = holder.values();
            if (!holder.settled) {
                return values;
            }
            holder.constants = values;
        }
        return holder.constants;
    }

    /** {@code Class.enumConstantDirectory}; null for an enum whose constants all processes share. */
    public static Map<String, Object> directory(Class<?> type) {
        DetsimHolder holder = enumHolder(type);
        if (holder == null) {
            return null;
        }
        if (holder.directory != null) {
            return holder.directory;
        }
        Map<String, Object> directory = new HashMap<>();
        for (Object constant : constants(type)) {
            directory.put(((Enum<?>) constant).name(), constant);
        }
        if (holder.settled) {
            holder.directory = directory;
        }
        return directory;
    }

    /** Initialises the class in the running process, as {@code values()} does, which the JDK calls for the first process only. */
    private static DetsimHolder enumHolder(Class<?> type) {
        DetsimHolder prototype = prototype(type);
        DetsimHolder holder = prototype == null ? null : prototype.here();
        return holder != null && holder.hasValues() ? holder : null;
    }

    /** Whether it is an enum that has constants for each process. */
    static boolean hasOwnConstants(Class<?> type) {
        DetsimHolder prototype = prototype(type);
        return prototype != null && prototype.hasValues();
    }

    private static DetsimHolder prototype(Class<?> type) {
        return DetsimClasses.on && type.isEnum() ? DetsimHolders.of(type) : null;
    }
}
