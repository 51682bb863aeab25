package dev.detsim.net;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Packet;
import dev.detsim.Verdict;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.FaultImpacts;
import dev.detsim.core.driver.Host;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload.FaultChange;
import dev.detsim.core.trace.Payload.FaultChange.Cut;
import dev.detsim.net.jdk.OpenSockets;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.Shapes;
import dev.detsim.net.model.rule.Hold;
import dev.detsim.net.model.rule.Journey;
import dev.detsim.net.model.rule.Rule;
import dev.detsim.net.model.tcp.Endpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The faults of a network: what a test has asked for, as rules, until it is closed. */
final class FaultsInForce {
    private static final String SILENT = "silent-connection";

    final DriverContext context;
    final ScriptedFaults scripted;
    private final Network network;
    private final OpenSockets sockets;
    private final Draws victims;
    private final List<InForce> faults = new ArrayList<>();

    FaultsInForce(DriverContext context, Network network, OpenSockets sockets) {
        this.context = context;
        this.network = network;
        this.sockets = sockets;
        victims = context.draws("silent connections");
        scripted = new ScriptedFaults(context, network, sockets);
        network.rules().impacts(this::addImpact);
    }

    @SuppressWarnings("ReferenceEquality") // Equal rules are different faults.
    private void addImpact(Rule rule, Journey packet, @Nullable Verdict verdict) {
        for (InForce fault : faults) {
            if (fault.rule == rule) {
                fault.addImpact(name(packet.from()), name(packet.to()), verdict);
            }
        }
    }

    /**
     * Puts a rule in force; {@code description} tells the story of the run, and {@code cut} names the nodes that it separates. {@code watch} is
     * null unless the test has asked for the fault.
     */
    Fault install(Rule rule, String description, Optional<Cut> cut, ScriptedFaults.@Nullable Watch watch) {
        network.rules().add(rule);
        InForce fault = new InForce(rule, description, cut, watch);
        fault.note(true);
        context.impacts().track(description);
        faults.add(fault);
        return fault;
    }

    /** Resets the ends of connections that {@code picked} packets are for; {@code name} says which packets, and {@code node} whose they are. */
    int reset(String kind, Predicate<Journey> picked, String name, String node, boolean halfOpen) {
        context.fold(Kind.FAULT, kind.hashCode());
        String description = "reset of the connections that carry " + name;
        context.event(Kind.FAULT, () -> description);
        context.impacts().track(description);
        int ends = sockets.reset(picked, halfOpen);
        for (int i = 0; i < ends; i++) {
            context.effective(kind);
            context.impacts().resets(description, node);
        }
        return ends;
    }

    /** Silences up to {@code most} of the connections that carry {@code picked} packets, and returns how many. */
    int silence(Predicate<Journey> picked, int most) {
        context.fold(Kind.FAULT, SILENT.hashCode());
        int silenced = 0;
        for (Endpoint end : Shapes.shuffled(sockets.carrying(picked), victims)) {
            // The other end of the same connection may have come first.
            if (silenced < most && end.carries(context.now(), _ -> true)) {
                drop(end);
                silenced++;
            }
        }
        return silenced;
    }

    /** Silences one connection. It may be within a node only if that is the test's. */
    void silence(Endpoint end) {
        context.fold(Kind.FAULT, SILENT.hashCode());
        if (end.carries(context.now(), _ -> true) || (context.plan().settings().targetsStubs() && end.isWithinHost())) {
            drop(end);
        }
    }

    private void drop(Endpoint end) {
        end.silence();
        context.effective(SILENT);
        String description = name(end) + " goes silent for good";
        context.event(Kind.FAULT, () -> description);
        context.impacts().silences(description, host(end.local()), host(end.remote()));
    }

    /** Resets both ends of one connection. */
    void reset(Endpoint end) {
        context.effective("reset");
        String description = name(end) + " is reset";
        context.event(Kind.FAULT, () -> description);
        context.impacts().resets(description, FaultImpacts.EVERYWHERE);
        end.resetBothEnds();
        sockets.arm();
    }

    String name(Endpoint end) {
        return "the connection between " + name(end.local()) + " and " + name(end.remote());
    }

    private String name(InetSocketAddress socket) {
        return host(socket) + ":" + socket.getPort();
    }

    private String host(InetSocketAddress socket) {
        Host host = context.hostAt(socket.getAddress());
        return host == null ? socket.getAddress().getHostAddress() : host.name();
    }

    /** Returns whether a partition or a steady delay is in force. */
    boolean keepNodesApart() {
        return faults.stream().anyMatch(fault -> fault.cut.isPresent()
                || (fault.rule instanceof Rule.Only(_, Rule rule) && rule instanceof Rule.Steady));
    }

    /** Ends all. */
    void heal() {
        end(List.copyOf(faults));
    }

    /** Ends faults at once, so that the packets of all their holds arrive in their original order. */
    private void end(List<InForce> ended) {
        List<Hold> holds = new ArrayList<>();
        for (InForce fault : ended) {
            faults.remove(fault);
            network.rules().remove(fault.rule);
            fault.note(false);
            if (fault.watch != null) {
                fault.watch.close();
            }
            if (fault.rule instanceof Rule.Only(_, Hold hold)) {
                holds.add(hold);
            }
        }
        if (!holds.isEmpty()) {
            network.rules().release(holds, context.now())
                    .forEach(arrival -> network.queue().at(context.now(), arrival));
            sockets.arm();
        }
    }

    /** The number of a node of this world. */
    int number(Node node) {
        return context.hostOf(node).number();
    }

    /** The numbers of some nodes of this world. */
    BitSet numbers(Collection<? extends Node> nodes) {
        BitSet numbers = new BitSet();
        nodes.forEach(node -> numbers.set(number(node)));
        return numbers;
    }

    /** A packet as the rules of a test see it. */
    Packet packet(Journey journey) {
        return new Packet(name(journey.from()), name(journey.to()), journey.source(), journey.target(),
                journey.length(), journey.datagram(), journey.message());
    }

    private String name(int host) {
        return host < 0 ? "" : context.hosts().get(host).name();
    }

    /** A rule until it is closed. */
    private final class InForce implements Fault {
        private final Rule rule;
        private final String description;
        private final Optional<Cut> cut;
        private final ScriptedFaults.@Nullable Watch watch;

        InForce(Rule rule, String description, Optional<Cut> cut, ScriptedFaults.@Nullable Watch watch) {
            this.rule = rule;
            this.description = description;
            this.cut = cut;
            this.watch = watch;
        }

        void note(boolean begins) {
            context.fold(Kind.FAULT, rule.name().hashCode());
            context.emit(Kind.FAULT, () -> new FaultChange(description, begins, cut));
        }

        void addImpact(String from, String to, @Nullable Verdict verdict) {
            if (verdict == null) {
                context.impacts().holds(description, from, to);
            } else if (verdict.copies() == 1 && !verdict.corrupted()) {
                context.impacts().delays(description, from, to, verdict.nanos());
            } else {
                context.impacts().disrupts(description, from, to);
            }
        }

        @Override
        public void close() {
            if (faults.contains(this)) {
                end(List.of(this));
            }
        }
    }
}
