package dev.detsim.core.trace;

import dev.detsim.FaultKind;

/** A kind of moment before which a fault can be injected into a node. Plans count all of them, so a new kind changes what older plans mean. */
public enum Operation {
    /** A call on a socket. */
    NETWORK,
    /** Data is written to a connection, after the scheduling point of that call. */
    SEND,
    /** Another node writes data to a connection with this node. What this node has sent before has had its effect. */
    REPLY,
    /** A call on a file or directory that is none of the following. */
    DISK,
    /** A read or write of a file. */
    TRANSFER,
    /** An fsync, also that inside a synchronous write. */
    FSYNC,
    /** The test stops its faults or ends, so the node's last operation is over. */
    END;

    /** Returns whether an exhaustive search injects this kind of fault before such an operation. */
    public boolean takes(FaultKind kind) {
        return switch (kind) {
            case KILL, POWER_OFF -> this != SEND;
            case RESET, RESET_ONE_WAY, SILENT_CONNECTION -> this == SEND || this == REPLY;
            case DISK_ERROR -> this == TRANSFER || this == FSYNC;
            default -> false;
        };
    }
}
