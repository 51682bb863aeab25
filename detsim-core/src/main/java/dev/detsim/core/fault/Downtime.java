package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.core.world.injection.Outages;

/**
 * The least time for which a random crash keeps a node down. A test that sets a faster pace gets faster reboots.
 *
 * @param meanFault the mean duration of faults, in nanoseconds
 */
record Downtime(long meanFault) {
    private static final long RESTART = Outages.SHORTEST / 2;
    private static final long REBOOT = 100_000_000;
    /** A reboot takes at least this fraction of the mean duration, up to {@link #REBOOT}. */
    private static final int DIVISOR = 6;

    /** Returns the nanoseconds for a kind; 0 if it is no crash. */
    long least(FaultKind kind) {
        return switch (kind) {
            case KILL -> RESTART;
            case POWER_OFF -> Math.clamp(meanFault / DIVISOR, RESTART, REBOOT);
            default -> 0;
        };
    }
}
