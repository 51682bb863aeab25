package java.lang;

/** What an object hands on from thread to thread: the time of one of them, and what they all knew. */
final class DetsimRaceNews {
    private int[] times = DetsimRaceClock.NOTHING;
    private int slot;
    private int time;
    /** The latest clock that is known to include all of this, or null. */
    private DetsimRaceClock heardBy;

    void tell(DetsimRaceClock by) {
        boolean knows = heardBy == by || by.known(slot) >= time && by.knows(times);
        times = knows ? by.times : DetsimRaceClock.join(DetsimRaceClock.with(times, slot, time), by.times);
        times = DetsimRaceClock.join(times, by.unpromised);
        heardBy = knows && by.unpromised == DetsimRaceClock.NOTHING ? by : null;
        slot = by.slot;
        time = by.time;
    }

    void hear(DetsimRaceClock by) {
        if (heardBy != by) {
            by.learn(times);
            by.learn(slot, time);
            heardBy = by;
        }
    }

    /** Adds it to what a thread knows without a promise. */
    void overhear(DetsimRaceClock by) {
        if (heardBy != by) {
            by.overhear(times, slot, time);
        }
    }
}
