package dev.detsim.check;

import java.util.Collections;

/** An edge of the dependency graph: {@code from} must come before {@code to}, because {@code value} was appended to the list {@code key}. */
record Dependency(TransactionNode from, TransactionNode to, Kind kind, String key, long value) {

    /** The kinds of edges. Each search for cycles uses those up to some kind, and the order in real time if the level has it. */
    enum Kind {
        REAL_TIME, WRITE_WRITE, WRITE_READ, READ_WRITE
    }

    /** Returns whether the two transactions may overlap. Under snapshot isolation, two that append to the same list may not. */
    boolean isAnti() {
        return kind == Kind.READ_WRITE && Collections.disjoint(from.unreadLists, to.unreadLists);
    }

    /** Returns the reason for this edge, given the names of its two transactions. */
    String reason(String first, String second) {
        return switch (kind) {
            case REAL_TIME -> first + " ended before " + second + " started";
            case WRITE_WRITE -> second + " appended " + value + " to " + key + " after an append of " + first;
            case WRITE_READ -> second + " read " + value + " in " + key + ", which " + first + " appended";
            case READ_WRITE -> first + " did not read " + value + " in " + key + ", which " + second + " appended"
                    + (isAnti() ? "" : ", and both appended to the same list");
        };
    }
}
