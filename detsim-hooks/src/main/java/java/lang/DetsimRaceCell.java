package java.lang;

/** The latest accesses to one field or array element. */
final class DetsimRaceCell {
    /** The index of the element, or the hash code of the field's qualified name. */
    final int key;
    /** The latest write, if the world has stale reads; otherwise null. */
    DetsimLastWrite lastWrite;
    private DetsimRaceAccess writer;
    /** The latest earlier write that initialized nothing. A read still races with it if {@link #writer} initializes. */
    private DetsimRaceAccess overwritten;
    /** The latest read since the latest write, or null. Most memory has no other, and so needs no list. */
    private DetsimRaceAccess reader;
    private Read reads;
    /** What it caches, if all writes were those of a cache. */
    private Object cached;
    private boolean isCache = true;
    /** The first race for a cache, which is one only if it turns out to be none. */
    private Conflict excused;

    /** Two accesses that race. */
    record Conflict(DetsimRaceAccess first, DetsimRaceAccess second) {
    }

    /** An earlier read since the latest write that happens before none of the later reads. */
    private static final class Read {
        final DetsimRaceAccess access;
        Read next;

        Read(DetsimRaceAccess access) {
            this.access = access;
        }
    }

    DetsimRaceCell(int key) {
        this.key = key;
    }

    /** Returns whether the same kind of access is recorded already, and nothing has synchronized since. */
    boolean repeats(DetsimRaceClock by, boolean writes) {
        return writes ? reader == null && !isCache && writer.isCurrent(by) && !writer.initializes()
                : reader != null && reader.isCurrent(by);
    }

    /** Returns the write of a cache that has had no other write and no race, or null. */
    DetsimRaceAccess onlyCacheWrite() {
        return isCache && excused == null && overwritten == null ? writer : null;
    }

    /** Records an access, and returns the race that it shows, or null. A write has a {@code value} if it is what a cache keeps. */
    Conflict add(DetsimRaceAccess access, Object value) {
        Conflict race = check(access);
        if (access.writes) {
            isCache &= value != null && (cached == null || DetsimValueEquality.areEqual(cached, value));
            cached = isCache ? value : null;
            reader = null;
            reads = null;
            overwritten = writer == null || writer.initializes() ? overwritten : writer;
            writer = access;
        } else {
            remember(access);
        }
        Conflict first = excused == null ? race : excused;
        excused = isCache ? first : null;
        return isCache ? null : first;
    }

    /** Returns the race between an access and the recorded ones, or null. */
    Conflict check(DetsimRaceAccess access) {
        if (writer != null && writer.racesWith(access)) {
            return new Conflict(writer, access);
        }
        if (overwritten != null && !access.writes && writer.initializes() && overwritten.racesWith(access)) {
            return new Conflict(overwritten, access);
        }
        if (reader != null && reader.racesWith(access)) {
            return new Conflict(reader, access);
        }
        for (Read r = access.writes ? reads : null; r != null; r = r.next) {
            if (r.access.racesWith(access)) {
                return new Conflict(r.access, access);
            }
        }
        return null;
    }

    /** Those that the reader knows of are in order with all who know of the reader. */
    private void remember(DetsimRaceAccess access) {
        Read kept = reader == null || access.clock.known(reader.clock.slot) >= reader.time ? null : new Read(reader);
        for (Read r = reads; r != null;) {
            Read other = r;
            r = r.next;
            if (access.clock.known(other.access.clock.slot) < other.access.time) {
                other.next = kept;
                kept = other;
            }
        }
        reader = access;
        reads = kept;
    }
}
