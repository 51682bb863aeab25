package dev.detsim.core.driver;

/**
 * Takes what the faults of the network and the disks really do, so that a fault excuses only the failures that it can have caused. A fault is
 * named by the text of its event, and a node by its name. Nothing here changes the run.
 */
public interface FaultImpacts {
    /** Ignores everything. */
    FaultImpacts NONE = new FaultImpacts() {
    };
    /** Stands for all nodes. */
    String EVERYWHERE = "";

    /** Declares that the fault of the latest event has only the effects that are reported here. Any other fault may do anything to any node. */
    default void track(String fault) {
    }

    /** Notes that a tracked fault delays a packet by so many nanoseconds. */
    default void delays(String fault, String from, String to, long nanos) {
    }

    /** Notes that a tracked fault keeps a packet until the fault ends. */
    default void holds(String fault, String from, String to) {
    }

    /** Notes that a tracked fault ends connections of a node in a way that their processes hear of. */
    default void resets(String fault, String node) {
    }

    /** Notes that a tracked fault drops the packets of a connection for good. */
    default void silences(String fault, String one, String other) {
    }

    /** Notes any other effect of a tracked fault on the link between two nodes, or on one node if they are equal. */
    default void disrupts(String fault, String one, String other) {
    }

    /** Notes a fault on a node that has no event, and takes no time. */
    default void addMomentary(String fault, String node) {
    }
}
