package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The hooks of the lazily computed fields of checked code. A race on such a field is harmless only if all threads compute equal values. To see a
 * second value, the detector lets the first racing read find the field unset, as the memory model allows.
 */
public final class DetsimCaches {
    private DetsimCaches() {
    }

    /** A race whose read has found the field unset. */
    record Recomputed(DetsimRace race, @Nullable Recomputed earlier) {
    }

    /** Passes the races of a world's recomputed caches to a witness. */
    public static void list(DetsimWorld world, DetsimRace.Witness witness) {
        for (var each = world.races == null ? null : world.races.recomputed; each != null; each = each.earlier) {
            witness.saw(each.race);
        }
    }

    /** Precedes the read that tests whether a field is unset. {@code type} is the first character of its descriptor. */
    @ForceInline
    public static void read(Object o, int key, String field, String place, int type) {
        if (DetsimCalleeAccesses.worlds != 0) {
            decide(o, key, field, place, type);
        }
        DetsimRaceAccesses.read(o, key, field, place);
    }

    private static void decide(Object o, int key, String field, String place, int type) {
        DetsimRaceClock me = o == null ? null : DetsimRaceAccesses.accessor();
        if (me == null || me.thread.world.races.draws != null) {
            return;
        }
        DetsimRaceCall call = me.thread.call;
        me.thread.call = null;
        DetsimRaceTable races = me.thread.world.races;
        DetsimRaceAccess write = races.memory.cell(races.memory.of(o), key).onlyCacheWrite();
        boolean misses = write != null && me.racesWith(write.clock, write.time) && !isRecomputed(races, field);
        DetsimRaceValue unset = misses ? DetsimRaceValue.unset(races, o, field, type) : null;
        if (write != null && unset != null) {
            var read = new DetsimRaceAccess(me, place, false, field, null);
            races.recomputed =
                    new Recomputed(new DetsimRace(field, write.describe(), read.describe()), races.recomputed);
            me.sees = unset;
        }
        me.thread.call = call;
    }

    private static boolean isRecomputed(DetsimRaceTable races, String field) {
        Recomputed each = races.recomputed;
        while (each != null && !each.race.memory().equals(field)) {
            each = each.earlier;
        }
        return each != null;
    }

    /** Follows such a read. */
    @ForceInline
    public static void seen() {
        DetsimRaceClock me = DetsimCalleeAccesses.worlds == 0 ? null : DetsimRaces.me();
        if (me != null) {
            DetsimStaleReads.restore(me);
        }
    }
}
