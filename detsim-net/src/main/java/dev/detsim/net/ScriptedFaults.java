package dev.detsim.net;

import dev.detsim.Fault;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.net.jdk.OpenSockets;
import dev.detsim.net.jdk.ScriptedCall;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.rule.Journey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records whether the faults that a test asks for meet any traffic. It observes packets only until they have.
 *
 * <p>A fault meets the packets that it selects and can affect, whatever its rate. One that selects only by node and port also counts in two
 * other cases. First, it selects the replies to packets that another fault selects: of {@code to(n).cut()} and {@code from(n).cut()}, one often
 * leaves nothing for the other. Second, it is an {@linkplain Reach#OUTAGE outage} of a link that the program uses earlier or later. Later use counts
 * because a correct test may cut a link to show that a client does not connect before it must.
 */
final class ScriptedFaults {
    private static final String NO_LINK = "it selects no link between two different nodes";
    private static final String LOCAL =
            "it selects only traffic within one node, which has no faults, so run the client"
                    + " and the server on different nodes";
    private static final String NO_TCP =
            "it affects only TCP connections, and the program uses only datagrams or mailboxes";

    private final DriverContext context;
    private final Network network;
    private final OpenSockets sockets;
    private final List<Watch> inForce = new ArrayList<>();
    private final List<Watch> unmet = new ArrayList<>();
    /** The names of the calls that have met traffic. Looked up, never iterated. */
    private final Set<String> met = new HashSet<>();
    private boolean isIgnoring;

    ScriptedFaults(DriverContext context, Network network, OpenSockets sockets) {
        this.context = context;
        this.network = network;
        this.sockets = sockets;
    }

    /** Installs faults without watching them, and without the cost of looking for their caller on the stack. */
    Fault ignoring(Supplier<Fault> install) {
        isIgnoring = true;
        try {
            return install.get();
        } finally {
            isIgnoring = false;
        }
    }

    /** Returns the watch on the fault that the current call of {@code verb} asks for; null if the caller is not the test. */
    @Nullable
    Watch watch(String verb, Selection selection, Reach reach) {
        ScriptedCall call = isIgnoring ? null : ScriptedCall.current(context, verb).orElse(null);
        if (call == null) {
            return null;
        }
        Watch watch = new Watch(call, selection, reach);
        inForce.add(watch);
        if (met.contains(call.name())) {
            watch.isMet = true;
        } else if (!hasLink(selection)) {
            call.futile(NO_LINK, true);
        } else if (watch.isOutage() && wasUsed(selection)) {
            watch.meet();
        } else {
            unmet.add(watch);
            network.rules().observer(this::see);
        }
        return watch;
    }

    /** Applies a fault to the connections that are open now. {@code fault} returns their number. */
    int once(String verb, Selection selection, IntSupplier fault) {
        ScriptedCall call = ScriptedCall.current(context, verb).orElse(null);
        int count = fault.getAsInt();
        if (call == null) {
            return count;
        } else if (count > 0) {
            call.met();
        } else if (!hasLink(selection)) {
            call.futile(NO_LINK, true);
        } else if (!sockets.hasListeners() && wasUsed(Selection.ALL)) {
            call.futile(NO_TCP, true);
        } else if (!wasUsed(selection) && sockets.carriesWithinHost(selection::isOnRoute)) {
            call.futile(LOCAL, true);
        }
        return count;
    }

    /** The numbers below and above those of the hosts stand for an address without a host, and for a future host. */
    private boolean hasLink(Selection selection) {
        int hosts = context.hosts().size();
        for (int from = -1; from <= hosts; from++) {
            for (int to = -1; to <= hosts; to++) {
                if (from != to && selection.links().contains(from, to)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether two selected nodes have exchanged a packet, and have had a server on each selected port. */
    private boolean wasUsed(Selection selection) {
        for (Host one : context.hosts()) {
            for (Host other : context.hosts()) {
                if (one.number() != other.number() && selection.links().contains(one.number(), other.number())
                        && packets(one, other) + packets(other, one) > 0 && selection.ports().stream()
                                .allMatch(port -> sockets.hasListened(one, port) || sockets.hasListened(other, port))) {
                    return true;
                }
            }
        }
        return false;
    }

    private long packets(Host from, Host to) {
        return network.line(from.number(), to.number()).sent().packets();
    }

    private void see(Journey packet) {
        for (int i = 0; i < unmet.size(); i++) {
            unmet.get(i).see(packet);
        }
        unmet.removeIf(watch -> watch.isMet);
        if (unmet.isEmpty()) {
            network.rules().observer(null);
        }
    }

    /** One fault. Closing it says that the fault has ended. */
    final class Watch implements Fault {
        private final ScriptedCall call;
        private final Selection selection;
        private final Reach reach;
        private boolean isOver;
        private boolean isMet;
        /** Whether a packet that the fault could affect has had its nodes and ports. */
        private boolean hadChance;
        private @Nullable String futility;

        private Watch(ScriptedCall call, Selection selection, Reach reach) {
            this.call = call;
            this.selection = selection;
            this.reach = reach;
        }

        /** Returns the filter for the fault's rule. */
        Predicate<Journey> picked() {
            return packet -> {
                boolean isPicked = selection.picked().test(packet);
                if (isPicked && !isMet && reach.includes(packet)) {
                    meet();
                }
                return isPicked;
            };
        }

        private boolean isOutage() {
            return reach == Reach.OUTAGE && !selection.hasOwnFilter();
        }

        private void meet() {
            isMet = true;
            if (met.add(call.name())) {
                call.met();
                unmet.forEach(other -> other.isMet |= other.call.name().equals(call.name()));
            }
        }

        private void see(Journey packet) {
            boolean isLocal = packet.from() == packet.to();
            if (!selection.isOnRoute(packet)) {
                if (!isLocal && !selection.hasOwnFilter() && selection.isOnReverseRoute(packet)
                        && (isOutage() || (reach.includes(packet) && isSelectedByAnother(packet)))) {
                    meet();
                }
            } else if (isLocal || !reach.includes(packet)) {
                suspect(isLocal ? LOCAL : reach.limit);
            } else if (selection.hasOwnFilter()) {
                acquit();
            } else {
                meet();
            }
        }

        private boolean isSelectedByAnother(Journey packet) {
            return inForce.stream()
                    .anyMatch(other -> !other.selection.hasOwnFilter() && other.selection.isOnRoute(packet));
        }

        private void suspect(String reason) {
            if (futility == null && !hadChance && !isOver) {
                futility = reason;
                call.futile(reason, true);
            }
        }

        private void acquit() {
            hadChance = true;
            if (futility != null) {
                call.futile(futility, false);
                futility = null;
            }
        }

        /** Of the outages that have ended, one for each call and selection is enough to notice later traffic. */
        @Override
        public void close() {
            inForce.remove(this);
            if (!isOutage() || unmet.stream().anyMatch(other -> other.isOver && other.call.name().equals(call.name())
                    && other.selection.name().equals(selection.name()))) {
                unmet.remove(this);
            }
            isOver = true;
        }
    }
}
