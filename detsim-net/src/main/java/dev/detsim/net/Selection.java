package dev.detsim.net;

import dev.detsim.net.model.rule.Journey;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The packets that a chain of filters selects.
 *
 * @param picked       all filters, in the order of the chain
 * @param links        the filters on nodes
 * @param ports        the filters on ports
 * @param hasOwnFilter whether the chain has a predicate of the test, which may have side effects
 * @param name         what reports call the packets, such as {@code packets from n1}
 */
record Selection(Predicate<Journey> picked, Links links, List<Integer> ports, boolean hasOwnFilter, String name) {
    static final Selection ALL = new Selection(_ -> true, (_, _) -> true, List.of(), false, "packets");

    /** Selects ordered pairs of hosts by their numbers. An address without a host has the number -1. */
    @FunctionalInterface
    interface Links {
        boolean contains(int from, int to);
    }

    Selection over(Links more, String words) {
        return new Selection(picked.and(packet -> more.contains(packet.from(), packet.to())),
                (from, to) -> links.contains(from, to) && more.contains(from, to), ports, hasOwnFilter, name + words);
    }

    Selection onPort(int port) {
        return new Selection(picked.and(packet -> hasPort(packet, port)), links,
                Stream.concat(ports.stream(), Stream.of(port)).toList(), hasOwnFilter, name + " on port " + port);
    }

    Selection matching(Predicate<Journey> filter) {
        return new Selection(picked.and(packet -> packet.matches(filter)), links, ports, true,
                name + " that match the test's filter");
    }

    /** Returns whether a packet has the selected nodes and ports. */
    boolean isOnRoute(Journey packet) {
        return links.contains(packet.from(), packet.to()) && hasPorts(packet);
    }

    /** Returns whether a reply to a packet would have the selected nodes and ports. */
    boolean isOnReverseRoute(Journey packet) {
        return links.contains(packet.to(), packet.from()) && hasPorts(packet);
    }

    private boolean hasPorts(Journey packet) {
        for (int port : ports) {
            if (!hasPort(packet, port)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasPort(Journey packet, int port) {
        return packet.source().getPort() == port || packet.target().getPort() == port;
    }
}
