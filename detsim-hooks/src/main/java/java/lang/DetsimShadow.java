package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.ref.WeakReference;

/** The race detector's state for one object: the accesses to its fields or elements, or the clocks that it passes between threads. */
final class DetsimShadow extends WeakReference<Object> {
    /** Maximum number of cells. A larger array forgets its earlier accesses. */
    private static final int MOST_CELLS = 1 << 15;
    /** Maximum number of bulk accesses that are remembered. */
    private static final int MOST_RANGES = 8;
    private static final DetsimRaceCell[] NO_CELLS = new DetsimRaceCell[1];

    final int hash;
    @Nullable
    DetsimShadow next;
    /** The lines whose calls reach the object through the simulator or a trusted part of the JDK; null if there are none. */
    private @Nullable Line trustedLines;
    /** Whether the object is a task, and the program's code has run while it was submitted. */
    boolean needsOrderOfQueue;
    /** Open addressing, at most half full. */
    private DetsimRaceCell[] cells = NO_CELLS;
    private int size;
    private @Nullable Range ranges;
    private @Nullable Variable variables;

    private static final class Line {
        final String place;
        final @Nullable Line next;

        Line(String place, @Nullable Line next) {
            this.place = place;
            this.next = next;
        }
    }

    /** A volatile field by its offset, or one of the variables that {@link DetsimRaceTable} names. */
    private static final class Variable {
        final int key;
        final boolean isUnordered;
        final DetsimRaceNews news = new DetsimRaceNews();
        final @Nullable Variable next;

        Variable(int key, boolean isUnordered, @Nullable Variable next) {
            this.key = key;
            this.isUnordered = isUnordered;
            this.next = next;
        }
    }

    /** An access to the elements from {@code from} up to, but not including, {@code to}. */
    private static final class Range {
        final int from;
        final int to;
        final DetsimRaceAccess access;
        @Nullable
        Range next;

        Range(int from, int to, DetsimRaceAccess access, @Nullable Range next) {
            this.from = from;
            this.to = to;
            this.access = access;
            this.next = next;
        }
    }

    DetsimShadow(Object object, int hash) {
        super(object);
        this.hash = hash;
    }

    /** Stops the recording of the accesses that calls from a line make to the object. */
    void trust(String place) {
        if (!trusts(place)) {
            trustedLines = new Line(place, trustedLines);
        }
    }

    boolean trusts(String place) {
        Line line = trustedLines;
        while (line != null && !(line.place.hashCode() == place.hashCode() && line.place.equals(place))) {
            line = line.next;
        }
        return line != null;
    }

    /** Records a single access, and reports the races that it shows. A write has a {@code value} if it is what a cache keeps. */
    void add(Object o, DetsimRaceCell cell, DetsimRaceAccess access, @Nullable Object value) {
        DetsimRaceReports.report(o, this, cell.add(access, value));
        DetsimRaceReports.report(o, this, checkRanges(cell.key, cell.key + 1, access));
    }

    /** Returns the number of cells. */
    int size() {
        return size;
    }

    /** Returns the clock of a variable, and creates it if necessary. The releases of unordered calls have a clock of their own. */
    DetsimRaceNews news(int variable, boolean isUnordered) {
        Variable found = variables;
        while (found != null && !(found.key == variable && found.isUnordered == isUnordered)) {
            found = found.next;
        }
        if (found == null) {
            found = new Variable(variable, isUnordered, variables);
            variables = found;
        }
        return found.news;
    }

    /** Lets a thread learn what was released through a variable. Returns whether there was any such release. */
    boolean acquire(DetsimRaceClock by, int variable) {
        boolean isReleased = false;
        for (Variable other = variables; other != null; other = other.next) {
            if (other.key == variable || Math.min(other.key, variable) == DetsimRaceTable.VOLATILES) {
                isReleased = true;
                if (other.isUnordered && by.isUnordered) {
                    other.news.overhear(by);
                } else {
                    other.news.hear(by);
                }
            }
        }
        return isReleased;
    }

    /** Returns the cell of a field or element, and creates it if necessary. */
    DetsimRaceCell cell(int key) {
        DetsimRaceCell cell = cells[slot(key)];
        if (cell == null) {
            if (2 * ++size > cells.length) {
                grow();
            }
            cell = new DetsimRaceCell(key);
            cells[slot(key)] = cell;
        }
        return cell;
    }

    private int slot(int key) {
        int slot = (key * 0x9E3779B9 >>> 15) & cells.length - 1;
        while (cells[slot] != null && cells[slot].key != key) {
            slot = slot + 1 & cells.length - 1;
        }
        return slot;
    }

    private void grow() {
        DetsimRaceCell[] old = size > MOST_CELLS ? NO_CELLS : cells;
        size = size > MOST_CELLS ? 1 : size;
        cells = new DetsimRaceCell[old.length * 4];
        for (DetsimRaceCell cell : old) {
            if (cell != null) {
                cells[slot(cell.key)] = cell;
            }
        }
    }

    /** Returns the race between an access to these elements and the recorded bulk accesses, or null. */
    private DetsimRaceCell.@Nullable Conflict checkRanges(int from, int to, DetsimRaceAccess access) {
        for (Range range = ranges; range != null; range = range.next) {
            if (range.from < to && from < range.to && range.access.racesWith(access)) {
                return new DetsimRaceCell.Conflict(range.access, access);
            }
        }
        return null;
    }

    /** Records a bulk access, and returns the race that it shows, or null. */
    DetsimRaceCell.@Nullable Conflict addRange(int from, int to, DetsimRaceAccess access) {
        DetsimRaceCell.Conflict race = checkRanges(from, to, access);
        boolean isShort = to - from < size;
        for (int i = 0; race == null && i < (isShort ? to - from : cells.length); i++) {
            DetsimRaceCell cell = cells[isShort ? slot(from + i) : i];
            race = cell == null || cell.key < from || cell.key >= to ? null : cell.check(access);
        }
        // Adjacent accesses of one call, as in a loop that fills a buffer, become one range.
        ranges = ranges != null && ranges.access == access && ranges.from <= to && from <= ranges.to
                ? new Range(Math.min(from, ranges.from), Math.max(to, ranges.to), access, ranges.next)
                : new Range(from, to, access, ranges);
        Range last = ranges;
        for (int count = 1; count < MOST_RANGES && last.next != null; count++) {
            last = last.next;
        }
        last.next = null;
        return race;
    }
}
