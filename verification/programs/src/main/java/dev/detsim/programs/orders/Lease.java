package dev.detsim.programs.orders;

import java.time.Duration;

/**
 * Who may lead. Each machine grants a lease to one of them at a time, and whoever has the leases of a majority leads until the first
 * could end, counted from before it asked.
 */
final class Lease {
    static final Duration LENGTH = Duration.ofSeconds(2);
    /** A machine that has just started may have granted one that it does not remember. */
    private String holder = "";
    private long grantedUntil = System.nanoTime() + LENGTH.toNanos();
    private long leadsUntil = System.nanoTime();

    /** Whether the lease is the candidate's now. */
    synchronized boolean grant(String candidate) {
        boolean free = System.nanoTime() - grantedUntil >= 0;
        if (free || holder.equals(candidate)) {
            holder = candidate;
            grantedUntil = System.nanoTime() + LENGTH.toNanos();
        }
        return holder.equals(candidate);
    }

    /** A majority has granted what was asked for at this time. */
    synchronized void won(long askedAt) {
        leadsUntil = askedAt + LENGTH.toNanos();
    }

    /** Whether this machine leads. */
    synchronized boolean isMine() {
        return System.nanoTime() - leadsUntil < 0;
    }
}
