package dev.detsim.net.jdk;

import dev.detsim.core.driver.Host;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The servers that were called, for reports: one that has never listened in the world may be a real one, which nobody can reach. */
final class CalledServers {
    /** What people read; a program may try all ports. */
    private static final int SHOWN = 5;
    /** {@code InetAddress.isReachable} connects to this port, and expects no server there. */
    private static final int ECHO_PORT = 7;
    private final OpenSockets sockets;
    private final Map<String, String> called = new LinkedHashMap<>();
    private final Set<String> unknown = new LinkedHashSet<>();
    // Looked up, never iterated.
    private final Set<String> listened = new HashSet<>();

    CalledServers(OpenSockets sockets) {
        this.sockets = sockets;
    }

    /** The calling process connects to a port. */
    void call(InetAddress address, int port) {
        if (port == ECHO_PORT) {
            return;
        }
        boolean isLocal = address.isLoopbackAddress() || address.isAnyLocalAddress();
        Host host = isLocal ? sockets.process().host() : sockets.hostAt(address);
        String server = (host == null ? address.getHostAddress() : host.name()) + ":" + port;
        called.putIfAbsent(server, isLocal ? "localhost:" + port : server);
    }

    /** A host listens on a port. */
    void listen(Host host, int port) {
        listened.add(host.name() + ":" + port);
    }

    /** Returns whether a host has ever listened on a port. */
    boolean hasListened(Host host, int port) {
        return listened.contains(host.name() + ":" + port);
    }

    /** Returns whether any host has ever listened on a port. */
    boolean hasListeners() {
        return !listened.isEmpty();
    }

    /** A name that no node has, or the file of a socket that nobody has made. */
    void miss(String name) {
        unknown.add(name);
    }

    /** It is there after all. */
    void find(String name) {
        unknown.remove(name);
    }

    /** Those that were called, and that have never been there. */
    List<String> missing() {
        Stream<String> silent = called.entrySet().stream().filter(server -> !listened.contains(server.getKey()))
                .map(Map.Entry::getValue);
        return Stream.concat(silent, unknown.stream()).limit(SHOWN).toList();
    }
}
