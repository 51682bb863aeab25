package dev.detsim.core.trace;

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
    END
}
