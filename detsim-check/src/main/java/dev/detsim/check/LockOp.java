package dev.detsim.check;

import java.util.Locale;

/** An operation on one lock; see {@link LockChecker}. */
public enum LockOp {
    /** Tries to acquire the lock. The output says whether the client now holds it. */
    ACQUIRE,
    /** Releases the lock. The output is ignored. */
    RELEASE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
