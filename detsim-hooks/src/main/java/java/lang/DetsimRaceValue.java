package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.misc.Unsafe;

/**
 * A value of one plain field, with the offset and the type of that field.
 *
 * @param type      the first character of the field's descriptor
 * @param bits      the value of a primitive field
 * @param reference the value of any other field
 */
record DetsimRaceValue(long offset, int type, long bits, @Nullable Object reference) {
    /** The type that stands for an array element, or for a field that its name does not identify. Such memory is never stale. */
    static final int UNKNOWN = 0;
    private static final Unsafe U = Unsafe.getUnsafe();

    /** Returns the default value of a field of an object, or null if the field cannot be found. */
    static @Nullable DetsimRaceValue unset(DetsimRaceTable races, Object o, String field, int type) {
        if (type == UNKNOWN) {
            return null;
        }
        long offset = races.offsets.of(o.getClass(), field, field.hashCode());
        offset = offset == 0 ? inheritedOrStatic(o, field) : offset;
        return offset == 0 ? null : new DetsimRaceValue(offset, type, 0, null);
    }

    /** Returns the offset of a field that the class in its qualified name does not declare as an instance field, or 0. */
    private static long inheritedOrStatic(Object o, String field) {
        DetsimMode.enterReal();
        try {
            int dot = field.lastIndexOf('.');
            String owner = field.substring(0, dot);
            boolean isReached = o instanceof DetsimHolder;
            long offset = 0;
            for (Class<?> c = o.getClass(); c != null && offset == 0; c = c.getSuperclass()) {
                isReached |= c.getName().equals(owner);
                offset = isReached ? DetsimMembers.offsetIfPresent(c, field.substring(dot + 1)) : 0;
            }
            return offset;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the value that the same field has now. */
    DetsimRaceValue current(Object o) {
        return switch (type) {
            case 'Z', 'B' -> withBits(U.getByte(o, offset));
            case 'C', 'S' -> withBits(U.getShort(o, offset));
            case 'I', 'F' -> withBits(U.getInt(o, offset));
            case 'J', 'D' -> withBits(U.getLong(o, offset));
            default -> new DetsimRaceValue(offset, type, 0, U.getReference(o, offset));
        };
    }

    private DetsimRaceValue withBits(long value) {
        return new DetsimRaceValue(offset, type, value, null);
    }

    /** Writes this value into its field. */
    void store(Object o) {
        switch (type) {
            case 'Z', 'B' -> U.putByte(o, offset, (byte) bits);
            case 'C', 'S' -> U.putShort(o, offset, (short) bits);
            case 'I', 'F' -> U.putInt(o, offset, (int) bits);
            case 'J', 'D' -> U.putLong(o, offset, bits);
            default -> U.putReference(o, offset, reference);
        }
    }
}
