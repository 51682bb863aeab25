package dev.detsim.core.world.lifecycle;

import dev.detsim.Node;
import dev.detsim.core.driver.Host;
import dev.detsim.core.vm.SimThread;
import java.net.InetAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The nodes, as far as their world asks for them. */
public interface Nodes {
    /** Starts the body's thread. */
    SimThread startBody(Runnable main);

    /** A thread has ended: was it the last that keeps its process alive? */
    void threadEnded(SimThread t);

    /** {@code System.exit} on a thread of a process: its shutdown hooks run (not for {@code halt}), then it ends. */
    void exit(SimThread caller, int status, boolean withHooks);

    /** The world is over: all processes end. */
    void killAll();

    /** All hosts, in the order of their numbers. */
    List<Host> hosts();

    /** The host with this name, or null. */
    @Nullable
    Host named(String name);

    /** The host with this address, or null. */
    @Nullable
    Host at(InetAddress address);

    /** The host of a node, which must be of this world. */
    Host hostOf(Node node);
}
