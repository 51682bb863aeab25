package java.lang;

/** Finds the offsets of volatile fields, so that a direct access and one through {@code Unsafe} or a {@code VarHandle} mean the same variable. */
final class DetsimFieldOffsets {
    private static final int SIZE = 1 << 9;

    private final Class<?>[] types = new Class<?>[SIZE];
    private final String[] fields = new String[SIZE];
    private final int[] offsets = new int[SIZE];

    /** Returns the offset of a field by its qualified name, which is a constant; {@link DetsimRaceTable#VOLATILES} if it is unknown. */
    int of(Class<?> type, String field, int hash) {
        int slot = hash + DetsimHashes.bits(type) & SIZE - 1;
        if (types[slot] != type || fields[slot] != field) {
            DetsimMode.enterReal();
            try {
                offsets[slot] = find(type, field);
            } finally {
                DetsimMode.exitReal();
            }
            types[slot] = type;
            fields[slot] = field;
        }
        return offsets[slot];
    }

    private static int find(Class<?> type, String field) {
        int dot = field.lastIndexOf('.');
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            if (c.getName().length() == dot && field.startsWith(c.getName())) {
                return (int) DetsimMembers.offsetIfPresent(c, field.substring(dot + 1));
            }
        }
        return DetsimRaceTable.VOLATILES;
    }
}
