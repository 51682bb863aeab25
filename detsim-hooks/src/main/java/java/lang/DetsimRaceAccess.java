package java.lang;

import dev.detsim.hooks.Nullable;

/** One or more equal accesses to plain memory, as the race detector remembers them. */
final class DetsimRaceAccess {
    final DetsimRaceClock clock;
    final int time;
    /** The line in checked code that has made the access, or the call that has led to it. */
    final String place;
    final boolean writes;
    /** The name of the memory if checked code has accessed it directly, or else null. */
    final @Nullable String memory;
    /** The call that has led to it, or null if checked code has accessed the memory directly. */
    final @Nullable DetsimRaceCall call;
    /** The optimistic read that it is a part of, or null. */
    final @Nullable DetsimOptimisticRead optimistic;
    /** The number of objects that its call had published before. */
    final int publications;

    DetsimRaceAccess(DetsimRaceClock clock, String place, boolean writes, @Nullable String memory,
            @Nullable DetsimRaceCall call) {
        this.clock = clock;
        this.place = place;
        this.writes = writes;
        this.memory = memory;
        this.call = call;
        time = clock.time;
        optimistic = writes ? null : clock.optimistic;
        publications = call == null ? 0 : call.publications;
    }

    /** Returns whether nothing has synchronized between this access and the current step of a thread or task. */
    boolean isCurrent(DetsimRaceClock by) {
        return clock == by && time == by.time;
    }

    /** Returns whether this access races with a later one to the same memory, and notes that the two lines share memory. */
    boolean racesWith(DetsimRaceAccess later) {
        if (clock == later.clock || !(writes || later.writes)) {
            return false;
        }
        clock.thread.world.races.sharing.add(place.hashCode() * 31L + later.place.hashCode());
        return later.clock.racesWith(clock, time) && (later.writes || !initializes());
    }

    /** A thread can read what a constructor or a lazy initializer has written only through a reference, for which it races if at all. */
    boolean initializes() {
        return call != null && (call.constructs || publications < call.publications);
    }

    /** Returns the public form. */
    DetsimRace.Access describe() {
        return new DetsimRace.Access(clock.thread, clock.taskNumber, place, writes);
    }
}
