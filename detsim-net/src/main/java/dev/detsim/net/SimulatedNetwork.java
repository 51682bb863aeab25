package dev.detsim.net;

import static java.util.Objects.requireNonNull;

import dev.detsim.Calls;
import dev.detsim.Fault;
import dev.detsim.Mailbox;
import dev.detsim.Names;
import dev.detsim.Node;
import dev.detsim.Partition;
import dev.detsim.Sent;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.NetworkDriver;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Payload.FaultChange.Cut;
import dev.detsim.net.call.CallProxies;
import dev.detsim.net.call.CallScript;
import dev.detsim.net.jdk.HostNames;
import dev.detsim.net.jdk.OpenSockets;
import dev.detsim.net.jdk.SimSocketImpl;
import dev.detsim.net.jdk.SocketCalls;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.Shapes;
import dev.detsim.net.model.rule.Latency;
import dev.detsim.net.model.rule.LinkRules;
import dev.detsim.net.model.rule.Rule;
import dev.detsim.net.protocol.Protocols;
import java.net.InetAddress;
import java.net.SocketImpl;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The network of one world. Hosts are joined by links with a latency; what a node sends to itself takes microseconds and knows
 * no faults. TCP behaves as Linux does: connecting takes a round trip, a port without a listener refuses, an address without a
 * host times out after 135 s, and a partition delays until the retransmission timer (200 ms, doubling up to 120 s) finds the
 * way free, or gives up after a quarter of an hour. A killed process's sockets close: its peers see the end, or a reset if it
 * had not read everything.
 *
 * <p>Called on the carrier of its world only.
 */
public final class SimulatedNetwork extends PickedTraffic implements NetworkDriver {
    private final Network lines;
    private final LinkRules rules;
    private final Draws shapes;
    private final OpenSockets sockets;
    private final SocketCalls calls;
    private final HostNames names;
    private final PostOffice post;
    private final CallScript script;

    /** A network without faults for {@code context}'s world. */
    public SimulatedNetwork(DriverContext context) {
        this(context, new Protocols(Thread.currentThread().getContextClassLoader()));
    }

    private SimulatedNetwork(DriverContext context, Protocols protocols) {
        this(context, protocols, new Network(context::draws, new NetworkTrace(context, protocols)));
    }

    private SimulatedNetwork(DriverContext context, Protocols protocols, Network network) {
        this(context, protocols, network, new OpenSockets(context, network));
    }

    private SimulatedNetwork(DriverContext context, Protocols protocols, Network network, OpenSockets sockets) {
        super(new FaultsInForce(context, network, sockets), Selection.ALL, List.of());
        this.sockets = sockets;
        lines = network;
        rules = network.rules();
        shapes = context.draws("partitions");
        calls = new SocketCalls(sockets);
        names = new HostNames(context, sockets);
        script = new CallScript(context, sockets::arm);
        network.proxies(new CallProxies(script, protocols));
        post = new PostOffice(context, network, sockets, script);
    }

    @Override
    public SocketImpl socketImpl(boolean server) {
        return new SimSocketImpl(sockets, server);
    }

    @Override
    public DetsimSocketCalls sockets() {
        return calls;
    }

    @Override
    public InetAddress[] lookup(String host) throws UnknownHostException {
        return names.lookup(host);
    }

    @Override
    public String hostName(InetAddress address) {
        return names.nameOf(address);
    }

    @Override
    public InetAddress localHost() {
        return names.localHost();
    }

    @Override
    public void processEnded(Owner process) {
        sockets.processEnded(process);
    }

    @Override
    public void powerLost(Owner process) {
        sockets.host(process.host()).powerOff();
        sockets.processEnded(process);
    }

    @Override
    public void powerReturned(Host host) {
        sockets.host(host).powerOn();
    }

    @Override
    public void latency(Duration least, Duration most) {
        rules.latency(between(least, most));
    }

    @Override
    public Fault partition(Collection<? extends Node> one, Collection<? extends Node> other) {
        return cut("partition", one, other, true);
    }

    @Override
    public Fault partitionOneWay(Collection<? extends Node> from, Collection<? extends Node> to) {
        return cut("partition-one-way", from, to, false);
    }

    @Override
    public Fault partition(Collection<? extends Node> nodes, Partition shape) {
        requireNonNull(nodes, "nodes of a partition [null]: expected a collection of nodes");
        requireNonNull(shape, "shape of a partition [null]: expected a Partition, such as HALVES");
        if (faults.numbers(nodes).cardinality() < nodes.size()) {
            throw new IllegalArgumentException(
                    "partition of " + namesOf(nodes) + ": expected each node only once; remove the duplicates");
        }
        return arrange(Shapes.<Node>shuffled(nodes, shapes), shape);
    }

    @Override
    public Fault random(Function<NetworkDriver, Fault> install) {
        return faults.scripted.ignoring(() -> install.apply(this));
    }

    @Override
    public Fault arrange(List<? extends Node> nodes, Partition shape) {
        String kind = switch (shape) {
            case BRIDGE -> "bridge";
            case MAJORITIES_RING -> "majorities-ring";
            case HALVES, ISOLATED_NODE, MINORITY_THIRD, RANDOM -> "partition";
        };
        List<Fault> cuts = Shapes.of(shape, nodes, shapes).stream().map(cut -> cut(kind, cut.one(), cut.other(), true))
                .toList();
        return () -> cuts.forEach(Fault::close);
    }

    @Override
    public void reset(Node node, boolean oneWay) {
        int number = faults.number(node);
        if (oneWay) {
            faults.reset("reset-one-way", packet -> packet.from() == number, "packets from " + node.name(), node.name(),
                    false);
        } else {
            faults.reset("reset", packet -> packet.from() == number || packet.to() == number,
                    "packets from or to " + node.name(), node.name(), false);
        }
    }

    @Override
    public Fault reordering(double rate, Duration median, Duration rarely) {
        return reordering(rate, new Latency.LongTail(median.toNanos(), rarely.toNanos()));
    }

    @Override
    public Fault reorderingTo(List<? extends Node> receivers, double rate, Duration least, Duration most) {
        return toAny(receivers).reordering(rate, new Latency.LogUniform(least.toNanos(), most.toNanos()));
    }

    @Override
    public Fault delay(List<? extends Node> senders, List<? extends Node> receivers, Duration delay, Duration longest) {
        long now = faults.context.now();
        return fromAny(senders).toAny(receivers).install("delay", Reach.ALL,
                new Rule.Steady(delay.toNanos(), now + Math.min(longest.toNanos(), Long.MAX_VALUE - now)),
                "extra latency of " + delay.toMillis() + " ms for");
    }

    @Override
    public boolean keepsNodesApart() {
        return faults.keepNodesApart();
    }

    @Override
    public void silenceOne(Node node) {
        int number = faults.number(node);
        faults.silence(packet -> packet.from() == number, 1);
    }

    @Override
    public void silenceCurrent(Node node) {
        sockets.current().ifPresentOrElse(end -> faults.silence(end), () -> silenceOne(node));
    }

    @Override
    public void resetCurrent() {
        sockets.current().ifPresent(faults::reset);
    }

    @Override
    public void timeOutBroken() {
        sockets.broken().forEach(end -> end.timeOut(faults.context.now()));
        sockets.arm();
    }

    @Override
    public List<String> broken() {
        return sockets.broken().stream().map(faults::name).toList();
    }

    @Override
    public void address(Node node, String literal) {
        sockets.address(faults.context.hostOf(node), literal);
    }

    @Override
    public Names names() {
        return names;
    }

    @Override
    public InetAddress[] addresses() {
        return sockets.host(faults.context.process().host()).addresses().toArray(InetAddress[]::new);
    }

    @Override
    public Sent sent(Node from, Node to) {
        return lines.line(faults.number(from), faults.number(to)).sent();
    }

    @Override
    public List<String> unread() {
        return sockets.unread();
    }

    @Override
    public Set<Integer> listeningPorts(Owner process) {
        return sockets.listeningPorts(process);
    }

    @Override
    public String netstat() {
        return sockets.netstat();
    }

    @Override
    public List<String> missing() {
        return sockets.missing();
    }

    @Override
    public Mailbox mailbox() {
        return post.mailbox();
    }

    @Override
    public Calls calls() {
        return script.select(null);
    }

    @Override
    public Calls calls(String method) {
        if (method == null || method.isBlank()) {
            throw new IllegalArgumentException("method of a call [" + method
                    + "]: expected a name such as [shop.Orders/Place] or [POST /orders]; calls() selects all methods");
        }
        return script.select(method);
    }

    @Override
    public void verifyHolds() {
        script.verify();
    }

    @Override
    public void heal() {
        faults.heal();
        script.heal();
    }

    private Fault cut(String kind, Collection<? extends Node> one, Collection<? extends Node> other, boolean bothWays) {
        requireNonNull(one, "first group of a partition [null]: expected a collection of nodes");
        requireNonNull(other, "second group of a partition [null]: expected a collection of nodes");
        BitSet both = faults.numbers(one);
        both.and(faults.numbers(other));
        if (!both.isEmpty()) {
            throw new IllegalArgumentException("partition of " + namesOf(one) + " from " + namesOf(other)
                    + ": expected groups with no node in common");
        }
        var rule = new Rule.Partition(kind, faults.numbers(one), faults.numbers(other), bothWays);
        String description = bothWays ? "partition between " + namesOf(one) + " and " + namesOf(other)
                : "one-way partition from " + namesOf(one) + " to " + namesOf(other);
        return faults.install(rule, description,
                one.isEmpty() || other.isEmpty() ? Optional.empty()
                        : Optional.of(new Cut(namesOf(one), namesOf(other))),
                faults.scripted.watch(bothWays ? "partition" : "partitionOneWay",
                        Selection.ALL.over(rule::separates, " of the " + description), Reach.OUTAGE));
    }

    private static List<String> namesOf(Collection<? extends Node> nodes) {
        return nodes.stream().<String>map(Node::name).toList();
    }
}
