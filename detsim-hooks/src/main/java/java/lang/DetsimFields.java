package java.lang;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import jdk.internal.misc.Unsafe;

/** Lists fields and accesses primitive ones directly, for the agent and the core. It runs no code of the program. */
public final class DetsimFields {
    private static final Unsafe U = Unsafe.getUnsafe();

    private DetsimFields() {
    }

    /** Returns the static or the instance fields that a class declares; none if the type of any of its fields is missing. */
    public static Field[] declared(Class<?> type, boolean areStatic) {
        try {
            Field[] fields = type.getDeclaredFields();
            int count = 0;
            for (Field field : fields) {
                if (Modifier.isStatic(field.getModifiers()) == areStatic) {
                    fields[count++] = field;
                }
            }
            return Arrays.copyOf(fields, count);
        } catch (LinkageError fieldTypeIsMissing) {
            return new Field[0];
        }
    }

    /** Returns the bits of a field of a primitive type. */
    public static long bits(Object base, long offset, Class<?> type) {
        return switch (sizeOf(type)) {
            case Long.BYTES -> U.getLong(base, offset);
            case Integer.BYTES -> U.getInt(base, offset);
            case Short.BYTES -> U.getShort(base, offset);
            default -> U.getByte(base, offset);
        };
    }

    /** Writes a result of {@link #bits} back, as a volatile write. */
    public static void setBits(Object base, long offset, Class<?> type, long bits) {
        switch (sizeOf(type)) {
            case Long.BYTES -> U.putLongVolatile(base, offset, bits);
            case Integer.BYTES -> U.putIntVolatile(base, offset, (int) bits);
            case Short.BYTES -> U.putShortVolatile(base, offset, (short) bits);
            default -> U.putByteVolatile(base, offset, (byte) bits);
        }
    }

    private static int sizeOf(Class<?> primitive) {
        if (primitive == long.class || primitive == double.class) {
            return Long.BYTES;
        } else if (primitive == int.class || primitive == float.class) {
            return Integer.BYTES;
        }
        return primitive == short.class || primitive == char.class ? Short.BYTES : Byte.BYTES;
    }
}
