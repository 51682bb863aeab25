package dev.detsim.core.driver;

import dev.detsim.Fault;
import dev.detsim.Network;
import dev.detsim.Node;
import dev.detsim.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The network of one world: what the code under test reaches through the hooks, and the verbs that a test has for it. */
public interface NetworkDriver extends DetsimNetwork, Network {
    /** All sockets of {@code process} close as those of a killed process do: its peers see FIN or RST. */
    void processEnded(Owner process);

    /** Returns the TCP ports on which a process listens, in ascending order. */
    Set<Integer> listeningPorts(Owner process);

    /** The open sockets of all nodes, for reports: a line for each node and each socket. */
    String netstat();

    /** What has arrived and nobody has read, for reports: {@code client has not read 12 bytes from server:80}. */
    List<String> unread();

    /** The first servers that were called and have never been in the world, for reports: {@code localhost:5432}. */
    List<String> missing();

    /** Installs a random fault, which a sweep does not judge like one that the test asks for. The function must not block. */
    Fault random(Function<NetworkDriver, Fault> install);

    /** As {@link #partition(java.util.Collection, Partition)}, but the order of nodes says who is where. */
    Fault arrange(List<? extends Node> nodes, Partition shape);

    /** Resets all connections of a node: those who are connected with it hear of that, and so does it, but for {@code oneWay}. */
    void reset(Node node, boolean oneWay);

    /** Delays a share of all packets, with a long tail: half of them by more than {@code median}, one in 100 by more than {@code rarely}. */
    Fault reordering(double rate, Duration median, Duration rarely);

    /** Delays a share of the packets to these nodes. Every order of magnitude between the two bounds is equally likely. */
    Fault reorderingTo(List<? extends Node> receivers, double rate, Duration least, Duration most);

    /**
     * Delays each packet from one of the senders to one of the receivers by the same time. No packet is delayed beyond {@code longest} from
     * now, so none is left over when the fault ends as planned.
     */
    Fault delay(List<? extends Node> senders, List<? extends Node> receivers, Duration delay, Duration longest);

    /** Returns whether a partition or a {@linkplain #delay steady delay} is in force. */
    boolean keepsNodesApart();

    /** Makes one connection of a node silent for good, if it has any. */
    void silenceOne(Node node);

    /** Silences the connection that is about to be written to, or else any connection of the node. Call before the writer resumes. */
    void silenceCurrent(Node node);

    /** The host of {@code process} has lost its power: nobody hears of its sockets. The process may have ended before. */
    void powerLost(Owner process);

    /** {@code host} has its power back, and knows nothing of its former connections. */
    void powerReturned(Host host);

    /** Resets both ends of the connection that is about to be written to. Call before the writer resumes. */
    void resetCurrent();

    /** Makes TCP give up at once where it would later, on the connections that are silent or whose other end is gone. */
    void timeOutBroken();

    /** Describes the sockets that are still open on such connections. */
    List<String> broken();

    /** Throws an {@link AssertionError} if a {@link dev.detsim.CallHold} has never had a message. */
    void verifyHolds();
}
