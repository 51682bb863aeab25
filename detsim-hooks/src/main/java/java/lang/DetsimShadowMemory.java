package java.lang;

/**
 * The recorded accesses of one world. It keeps two generations, and drops the objects that were not accessed during a whole generation. That can
 * lose a race, but never invents one. The sizes are counts, so the garbage collector cannot change a result.
 */
final class DetsimShadowMemory {
    /** The number of objects and cells that end a generation. */
    private static final int GENERATION = 1 << 18;
    private static final int COUNTERS = 1 << 12;

    private DetsimShadowTable young = new DetsimShadowTable();
    private DetsimShadowTable old = new DetsimShadowTable();
    private int weight;
    /** The shadow of the latest access, which is in {@link #young}. Most accesses are to the same object again. */
    private DetsimShadow latest = new DetsimShadow(this, 0);
    /** The number of hash codes that {@link #ofCallee} has assigned, by the hash code of the class name. */
    private final int[] hashed = new int[COUNTERS];

    /** Returns the shadow of an object that checked code accesses. */
    DetsimShadow of(Object o) {
        return latest.get() == o ? latest : of(o, DetsimHashHooks.identityHash(o));
    }

    /**
     * Returns the shadow of an object that other code accesses. That code may be the simulator, in the middle of assigning a hash code, so an
     * object without one gets it here.
     */
    DetsimShadow ofCallee(Object o) {
        if (latest.get() == o) {
            return latest;
        }
        if (DetsimHashes.stored(o) == 0 && !DetsimHashes.seedIfShared(o)) {
            int name = DetsimHashes.stored(o.getClass());
            DetsimHashes.give(o, DetsimHashes.positive(((long) name << Integer.SIZE) + ++hashed[name & COUNTERS - 1]));
        }
        return of(o, System.identityHashCode(o));
    }

    private DetsimShadow of(Object o, int hash) {
        DetsimShadow shadow = young.find(o, hash);
        if (shadow == null) {
            shadow = old.remove(o, hash);
            shadow = shadow == null ? new DetsimShadow(o, hash) : shadow;
            if (++weight > GENERATION) {
                old = young;
                young = new DetsimShadowTable();
                weight = 0;
            }
            young.add(shadow);
        }
        latest = shadow;
        return shadow;
    }

    /** Returns a cell of a shadow. */
    DetsimRaceCell cell(DetsimShadow shadow, int key) {
        int before = shadow.size();
        DetsimRaceCell cell = shadow.cell(key);
        weight += shadow.size() == before ? 0 : 1;
        return cell;
    }
}
