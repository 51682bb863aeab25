package java.lang;

import jdk.internal.vm.annotation.ForceInline;

/** The hooks of {@code hashCode} and {@code System.identityHashCode}. */
public final class DetsimHashHooks {
    private DetsimHashHooks() {
    }

    /**
     * Each {@code hashCode()} that may reach {@code Object.hashCode}; most are asked of texts and numbers, which have their own.
     * What is seldom needed is kept out of the code of all callers.
     */
    public static int hash(Object o) {
        if (o instanceof String text) {
            return text.hashCode();
        }
        if (o instanceof Integer number) {
            return number.hashCode();
        }
        if (o instanceof Long number) {
            return number.hashCode();
        }
        if (DetsimMode.active != 0 || o instanceof Class<?>) {
            DetsimHashes.prepare(o);
        }
        return o.hashCode();
    }

    /** {@code System.identityHashCode} and {@code super.hashCode()} that reaches {@code Object.hashCode}. */
    public static int identityHash(Object o) {
        if (o != null && DetsimHashes.stored(o) == 0 || o instanceof Class<?>) {
            DetsimHashes.identify(o);
        }
        return System.identityHashCode(o);
    }

    /** Guard: enums and classes hash by their content in and out of worlds alike, for a hash must never change. */
    public static boolean always() {
        return true;
    }

    /** {@code Enum.hashCode}; a constant that was hashed before the agent came keeps its hash: it may be in a table. */
    public static int enumHash(Object constant) {
        if (DetsimHashes.stored(constant) == 0) {
            DetsimHashes.give(constant, DetsimHashes.hashOf((Enum<?>) constant));
        }
        return System.identityHashCode(constant);
    }

    /** Where {@code Set.of} and {@code Map.of} begin to iterate: 32 bits. */
    public static long salt(long real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.identifiers.salt(real);
    }

    /** Result of {@code HashMap.hash} in the map itself. */
    @ForceInline
    public static int inMap(int hash, Object map) {
        return DetsimHashMaps.salted(hash, map);
    }

    /** The same in its key set or entry set. */
    public static int inView(int hash, Object view) {
        return DetsimHashMaps.salted(hash, DetsimHashMaps.mapOf(view));
    }

    /** Head of {@code HashMap.afterNodeInsertion}, which {@code LinkedHashMap} overrides. */
    @ForceInline
    public static void inserted(Object map) {
        DetsimHashMaps.inserted(map);
    }

    /** Whether they iterate backwards. */
    public static boolean reverse(boolean real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : (w.identifiers.salt(1) & 1) == 0;
    }

    /** Head of {@code ClassLoader.postDefineClass}: before the verifier gives the mirror a hash of its own. */
    public static boolean defined(ClassLoader loader, Class<?> c, Object domain) {
        DetsimHashes.seedClass(c);
        return false;
    }
}
