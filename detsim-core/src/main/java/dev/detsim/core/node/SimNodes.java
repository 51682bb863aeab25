package dev.detsim.core.node;

import static java.util.Objects.requireNonNull;

import dev.detsim.Node;
import dev.detsim.core.driver.Host;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.lifecycle.Nodes;
import dev.detsim.core.world.lifecycle.Processes;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The nodes of a world, in the order of their numbers. Number 0 is the node of the test's body. */
public final class SimNodes implements Nodes {
    private static final String TEST = "test";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9.-]*");
    /** The JDK takes shorter ones for addresses, too: 1 is 0.0.0.1. But programs may call their nodes 1, 2 and 3, if nobody looks them up. */
    private static final Pattern ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}");
    private final NodeFactory factory;
    private final Processes processes;
    private final EventLog events;
    private final Outcome outcome;
    private final List<SimNode> all = new ArrayList<>();
    private final List<Host> hosts = new ArrayList<>();
    private final Map<String, SimNode> byName = new LinkedHashMap<>();
    /** By their names in small letters: the first of those that differ in nothing else. */
    private final Map<String, SimNode> bySmallName = new LinkedHashMap<>();
    private final Map<InetAddress, SimNode> byAddress = new LinkedHashMap<>();

    /** With the node of the test's body, whose process finds what {@code prepare} sets. */
    public SimNodes(NodeFactory factory, Processes processes, EventLog events, Outcome outcome,
            Consumer<Node> prepare) {
        this.factory = factory;
        this.processes = processes;
        this.events = events;
        this.outcome = outcome;
        SimNode test = add(TEST, address(0, TEST));
        prepare.accept(test);
        test.supervisor().beginBody();
    }

    @Override
    public SimThread startBody(Runnable main) {
        return all.get(0).supervisor().startMain(main);
    }

    private SimNode get(int number) {
        return all.get(number);
    }

    /** Returns the node on which the test itself runs. */
    public SimNode test() {
        return get(0);
    }

    /** All nodes but the body's. */
    public List<SimNode> nodes() {
        return List.copyOf(all.subList(1, all.size()));
    }

    /** All nodes but one, the body's among them. */
    public List<SimNode> others(SimNode one) {
        return all.stream().filter(node -> node != one).toList();
    }

    @Override
    public List<Host> hosts() {
        return Collections.unmodifiableList(hosts);
    }

    /** The names of hosts ignore case (RFC 4343). */
    @Override
    public @Nullable Host named(String name) {
        SimNode exact = byName.get(name);
        return host(exact != null ? exact : bySmallName.get(name.toLowerCase(Locale.ROOT)));
    }

    @Override
    public @Nullable Host at(InetAddress address) {
        return host(byAddress.get(address));
    }

    @Override
    public Host hostOf(Node node) {
        return checked(Collections.singletonList(node)).getFirst().host();
    }

    private static @Nullable Host host(@Nullable SimNode node) {
        return node == null ? null : node.host();
    }

    /** A new node with the next free address. */
    public SimNode add(String name) {
        int n = all.size();
        while (byAddress.containsKey(address(n, name))) {
            n++;
        }
        return add(name, address(n, name));
    }

    /** A new node with an IPv4 literal as its address. */
    public SimNode add(String name, String literal) {
        return add(name, parsed(name, literal));
    }

    private static InetAddress parsed(String name, @Nullable String literal) {
        try {
            if (literal == null) {
                throw new IllegalArgumentException("no address");
            }
            return InetAddress.getByAddress(name, Inet4Address.ofLiteral(literal).getAddress());
        } catch (IllegalArgumentException | UnknownHostException e) {
            throw new IllegalArgumentException("address [" + literal + "] of node [" + name
                    + "]: expected an IPv4 literal such as 10.0.0.7", e);
        }
    }

    private SimNode add(String name, InetAddress address) {
        if (name == null || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("node name [" + name + "]: expected letters, digits, dots and hyphens");
        }
        if (name.equalsIgnoreCase("localhost")
                || ADDRESS.matcher(name).matches() && !name.equals(address.getHostAddress())) {
            throw new IllegalArgumentException("node name [" + name + "] resolves to an address other than the node's ["
                    + address.getHostAddress() + "]: give it a name of its own");
        }
        if (byName.containsKey(name)) {
            throw new IllegalArgumentException("node name [" + name + "] is taken: give each node a name of its own");
        }
        if (byAddress.containsKey(address)) {
            throw new IllegalArgumentException("address [" + address.getHostAddress() + "] of node [" + name
                    + "] is taken by node [" + byAddress.get(address).name()
                    + "]: give each node an address of its own");
        }
        Host.refuseShared(address, name);
        SimNode m = factory.create(new Host(all.size(), name, address));
        all.add(m);
        hosts.add(m.host());
        byName.put(name, m);
        bySmallName.putIfAbsent(name.toLowerCase(Locale.ROOT), m);
        byAddress.put(address, m);
        return m;
    }

    private static InetAddress address(int number, String name) {
        int host = number + 1;
        try {
            return InetAddress.getByAddress(name,
                    new byte[] {10, (byte) (host >> 16), (byte) (host >> 8), (byte) host});
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void threadEnded(SimThread t) {
        if (t.facade() != null) {
            t.process.platformThreads().end();
        }
        boolean user = t.facade() != null && !t.facade().isDaemon();
        if (user && t.process.userEnded() && t.process.alive() && t.process.host().number() != 0) {
            get(t.process.host().number()).supervisor().ended();
        }
    }

    @Override
    public void exit(SimThread caller, int status, boolean withHooks) {
        SimNode m = get(caller.process.host().number());
        events.add(Kind.PROCESS, m.name(), () -> "calls System.exit(" + status + ")");
        if (caller.process.host().number() == 0) {
            outcome.fail(new IllegalStateException(
                    "the test method called System.exit(" + status + "): call it in a node instead"));
        }
        if (withHooks) {
            m.supervisor().exit(status);
        } else {
            m.supervisor().halt(status);
        }
    }

    @Override
    public void killAll() {
        all.stream().flatMap(node -> node.supervisor().process().stream()).filter(SimProcess::alive)
                .forEach(processes::kill);
    }

    /** All of these are nodes of this world. */
    public List<SimNode> checked(Collection<? extends dev.detsim.Node> nodes) {
        return nodes.stream().map(n -> {
            requireNonNull(n, "node [null]: expected a node of this simulation");
            if (byName.get(n.name()) != n) {
                throw new IllegalArgumentException("node [" + n.name()
                        + "] belongs to another simulation: create nodes in the test method, not in static fields");
            }
            return (SimNode) n;
        }).toList();
    }
}
