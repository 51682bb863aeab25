package java.lang;

/**
 * The hooks in the middle of methods that change plain objects, which are made for one thread. They cost one field where no world has
 * points in plain memory.
 */
public final class DetsimPlainHooks {
    private DetsimPlainHooks() {
    }

    /** {@code ArrayList.add} has read the size, and is about to store the element there. */
    public static void adds(Object list, Object element, Object elements, int size) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            DetsimAccessPoints.within(list);
        }
    }

    /** {@code HashMap.put} has found the place of a new entry, and is about to store it there. */
    public static void puts(Object map, int hash, Object key, Object value, Object next) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            DetsimAccessPoints.within(map);
        }
    }

    /** {@code Matcher.replaceAll} has found a match, and is about to replace it. */
    public static void replaces(Object matcher, Object text, String replacement) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            DetsimAccessPoints.within(matcher);
        }
    }

    /** A {@code ConcurrentLinkedDeque} begins a poll. */
    public static void polls(Object deque) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            DetsimAccessPoints.entered(deque);
        }
    }

    /** That poll has checked that its element is at the end of the deque, and is about to take it. */
    public static Object takes(Object handle) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            DetsimAccessPoints.withinEntered();
        }
        return handle;
    }

    /** {@code SimpleDateFormat.format} has set its calendar, and is about to write a field of it. */
    public static void formats(Object format, int field, int count, Object delegate, Object text, boolean symbols) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            DetsimAccessPoints.within(format);
        }
    }
}
