package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Reads of plain fields that give an earlier value, as the memory model allows where nothing orders them after the latest write.
 * {@link DetsimLastWrite} decides which reads are stale.
 *
 * <p>
 * The hook before a read stores the stale value in the field, and the hook after it restores the latest one. No scheduling point lies between
 * the two. A hook that returned the value instead would appear in HotSpot's messages for a {@code NullPointerException}, in all runs.
 */
public final class DetsimStaleReads {
    /** The value of a read that is not stale, and of a field that nobody has written. */
    static final Object NONE = new Object();
    /** The number of running worlds with such reads. */
    static int worlds;

    private DetsimStaleReads() {
    }

    /** Follows the read of a primitive field. */
    @ForceInline
    public static void seen() {
        if (worlds != 0) {
            finishRead();
        }
    }

    /** Follows the read of a reference field. */
    @ForceInline
    public static void seen(@Nullable Object value) {
        if (worlds != 0) {
            receive(value);
        }
    }

    private static void finishRead() {
        DetsimRaceClock me = DetsimRaces.me();
        if (me != null) {
            restore(me);
            me.readsFrom = null;
        }
    }

    private static void receive(@Nullable Object value) {
        DetsimRaceClock me = DetsimRaces.me();
        int[] write = me == null ? null : me.readsFrom;
        if (me == null || write == null) {
            return;
        }
        finishRead();
        if (DetsimValueClasses.hasFinalReferences(value)) {
            me.learn(write);
        } else {
            me.received = value;
        }
    }

    /** Saves the value of a field that the thread is about to overwrite. */
    static void beforeWrite(DetsimRaceClock me, Object o, String field, int type) {
        DetsimRaceValue unset = DetsimRaceValue.unset(me.thread.world.races, o, field, type);
        me.overwrites = unset == null ? NONE : unset.current(o);
    }

    /** Stores the value that the thread's next read is to see, if it is not the latest one. */
    static void substitute(DetsimRaceClock me, Object o) {
        if (me.sees instanceof DetsimRaceValue stale) {
            me.sees = NONE;
            me.latest = stale.current(o);
            me.substitutedIn = o;
            stale.store(o);
        }
    }

    /** Undoes {@link #substitute}. */
    static void restore(DetsimRaceClock me) {
        DetsimRaceValue latest = me.latest;
        if (latest != null) {
            latest.store(me.substitutedIn);
            me.latest = null;
            me.substitutedIn = null;
        }
    }
}
