package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.trace.SystemCall;

/**
 * A system call that can get an error.
 *
 * @param subject its file, or a description of its peer
 */
record IoCall(SystemCall call, String subject, Calls.Peer peer) {
    /** Returns what a retry has in common with it, besides the system call. */
    String retryKey() {
        return call.isOfDisk() ? "" : subject;
    }
}
