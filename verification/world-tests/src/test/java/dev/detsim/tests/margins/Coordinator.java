package dev.detsim.tests.margins;

import java.time.Duration;

/** The state of a service that grants one lease. It survives crashes. */
final class Coordinator {
    private final long length;
    private volatile Grant latest = new Grant("", 0);

    private record Grant(String holder, long end) {
    }

    Coordinator(Duration length) {
        this.length = length.toNanos();
    }

    /** Grants or renews the lease at a virtual time, and returns whether it has. */
    boolean grant(String candidate, Duration now) {
        boolean isFree = candidate.equals(latest.holder) || now.toNanos() > latest.end;
        if (isFree) {
            latest = new Grant(candidate, now.toNanos() + length);
        }
        return isFree;
    }
}
