package java.lang;

import java.lang.ref.WeakReference;

/** One place in memory, and who accessed it; or an object that hands on what threads know. */
final class DetsimRaceCell extends WeakReference<Object> {
    final String memory;
    final int index;
    final int hash;
    DetsimRaceCell next;
    /** What the object hands on, or null. */
    DetsimRaceNews news;
    private DetsimRaceClock writer;
    private int written;
    private String writtenAt;
    private Read reads;
    /** What it caches, if all writes were those of a cache. */
    private Object cached;
    private boolean isCache = true;
    /** The first race for a cache, which is one only if it turns out to be none. */
    private DetsimRace excused;

    /** The latest write, if the world has stale reads; otherwise null. */
    DetsimLastWrite lastWrite;

    /** Who has read it since it was last written, and is not known to those who came later. */
    private static final class Read {
        DetsimRaceClock reader;
        int time;
        String place;
        /** Whether it has read the structure of a collection in order to replace an element. */
        boolean replaces;
        Read next;
    }

    /** For memory that is null, the cell of the object itself. */
    DetsimRaceCell(Object object, String memory, int index, int hash, DetsimRaceCell next) {
        super(object);
        this.memory = memory;
        this.index = index;
        this.hash = hash;
        this.next = next;
    }

    boolean is(Object object, String what, int at) {
        return index == at && (memory == what || memory != null && memory.equals(what)) && refersTo(object);
    }

    /** A thread reads it; returns the race that this shows, or null. */
    DetsimRace read(DetsimRaceClock by, String place, boolean replaces) {
        if (reads != null && reads.reader == by && reads.time == by.time) {
            return null;
        }
        remember(by, place, replaces);
        return judged(
                writer != null && by.racesWith(writer, written) ? race(writer, writtenAt, true, by, place, replaces)
                        : null);
    }

    /** Returns the race between an access and the reads of this cell, or null. */
    DetsimRace raceWithReads(DetsimRaceClock by, String place, boolean writes) {
        for (Read r = reads; r != null; r = r.next) {
            if (by.racesWith(r.reader, r.time)) {
                return race(r.reader, r.place, r.replaces, by, place, writes);
            }
        }
        return null;
    }

    /** Those that the reader knows of are in order with all who know of the reader. */
    private void remember(DetsimRaceClock by, String place, boolean replaces) {
        Read mine = new Read();
        mine.reader = by;
        mine.time = by.time;
        mine.place = place;
        mine.replaces = replaces;
        for (Read r = reads; r != null;) {
            Read other = r;
            r = r.next;
            if (by.known(other.reader.slot) < other.time) {
                other.next = mine.next;
                mine.next = other;
            }
        }
        reads = mine;
    }

    /** A thread writes it; the value is given if it is what a cache keeps. */
    DetsimRace write(DetsimRaceClock by, String place, Object value) {
        if (isCache && (value == null || cached != null && !cached.equals(value))) {
            isCache = false;
        }
        cached = value;
        if (writer == by && written == by.time && reads == null) {
            return judged(null);
        }
        DetsimRace race = writer != null && by.racesWith(writer, written)
                ? race(writer, writtenAt, true, by, place, true) : raceWithReads(by, place, true);
        reads = null;
        writer = by;
        written = by.time;
        writtenAt = place;
        return judged(race);
    }

    private DetsimRace race(DetsimRaceClock other, String otherPlace, boolean otherWrites, DetsimRaceClock by,
            String place, boolean writes) {
        Object o = get();
        String what = o != null && o.getClass().isArray() ? "an element of " + o.getClass().getTypeName() : memory;
        return new DetsimRace(what, new DetsimRace.Access(other.thread, otherPlace, otherWrites),
                new DetsimRace.Access(by.thread, place, writes));
    }

    private DetsimRace judged(DetsimRace race) {
        DetsimRace first = excused == null ? race : excused;
        excused = isCache ? first : null;
        return isCache ? null : first;
    }
}
