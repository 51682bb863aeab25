package dev.detsim;

/** The kinds of fault that a nemesis draws from. */
public enum FaultKind {
    /** A process, or several at once, is killed and started again later. */
    KILL,
    /** A process is stopped for a while. */
    PAUSE,
    /** The targets are cut into two groups. */
    PARTITION,
    /** What one target sends does not arrive; what is sent to it does. */
    PARTITION_ONE_WAY,
    /**
     * A link between two targets is slow. In some seeds, all packets to or from one target are instead delayed by a time near one of the
     * program's timeouts, and that target is then partitioned or paused.
     */
    SLOW_LINK,
    /** Packets are lost, and datagrams arrive twice. */
    LOSS,
    /** The targets are cut into two halves that only one of them can reach, which reaches both. */
    BRIDGE,
    /** Each target reaches a majority, and no two the same one. */
    MAJORITIES_RING,
    /** What one target sends is held up, and arrives all at once. */
    HOLD,
    /** Some packets are overtaken by others. */
    REORDERING,
    /** Some packets have wrong bytes, and are dropped for that. */
    CORRUPTION,
    /** Little fits through the links. */
    BANDWIDTH,
    /** A node, or several at once, loses its power and what it had not forced to its disk, and starts again later. */
    POWER_OFF,
    /** The wall clock of a node jumps ahead or back, and is right again later. */
    CLOCK_JUMP,
    /** The disk of a node does not answer for a while: see {@link DiskError#STALL}. */
    DISK_STALL,
    /**
     * Reads, writes and forces of a node fail. A program that does not expect it ends, so {@link Faults#swarm} leaves it out.
     */
    DISK_ERROR,
    /** All connections of a node are reset, though both ends live, as by a firewall that has forgotten them. */
    RESET,
    /** The same, but only those hear of it who are connected with the node; it does itself when it sends next. */
    RESET_ONE_WAY,
    /**
     * One connection of a node goes silent for good, while new connections work: see {@link Traffic#silence}. Only a timeout or a
     * heartbeat can detect this.
     */
    SILENT_CONNECTION,
    /**
     * Some statements of a database server, such as that of {@code detsim-postgres}, take until the fault ends. They keep their locks, and
     * the server's timeouts apply. {@link Faults#swarm} leaves it out.
     */
    SLOW_STATEMENT,
    /**
     * The targets are restarted one after another, as in a deployment. Each gets {@code SIGTERM}, and is killed if it has not ended after 30 s.
     * The next one is stopped when this one listens on its ports again. {@link Faults#swarm} leaves it out.
     */
    ROLLING_RESTART,
    /**
     * HTTP/1.1 calls from or to a node get 429 or 503 before they have taken effect, or 504 afterwards. For gRPC calls, 429 is
     * {@code RESOURCE_EXHAUSTED}, and the other two are {@code UNAVAILABLE}. A database server aborts transactions with a
     * deadlock error or a serialization failure. {@link Faults#swarm} leaves it out.
     */
    ERROR_REPLY,
    /**
     * The {@linkplain CustomFault faults that a test defines}. Passing them to {@link Sim#faults} enables them, so name this kind only to inject
     * nothing else, with {@link Faults#only}.
     */
    CUSTOM
}
