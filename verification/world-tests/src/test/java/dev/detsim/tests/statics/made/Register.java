package dev.detsim.tests.statics.made;

import java.util.HashMap;
import java.util.Map;

/** Keeps one object for each name, in each process. */
public final class Register {
    /** How often a class that was made has begun to be initialised. */
    public static int begun;
    private static final Map<String, Object> KNOWN = new HashMap<>();

    private Register() {
    }

    /** The object with this name. */
    public static Object of(String name) {
        return KNOWN.computeIfAbsent(name, n -> new Object());
    }

    /** Has an object stand for a name. */
    public static void put(String name, Object object) {
        KNOWN.put(name, object);
    }

    /** The same, or null if nobody has asked for it. */
    public static Object known(String name) {
        return KNOWN.get(name);
    }

    /** Forgets all of them. */
    public static void clear() {
        KNOWN.clear();
        begun = 0;
    }
}
