package dev.detsim.core.driver;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The ports of containers' nodes that the test also reaches on {@code localhost}, as it reaches the ports that Docker publishes. */
public final class PublishedPorts {
    private record Entry(Host host, int port) {
    }

    private final List<Entry> entries = new ArrayList<>();

    /** Publishes a port of a host under the same number. */
    public void add(Host host, int port) {
        entries.add(new Entry(host, port));
    }

    /** Withdraws all ports of the host with this name. */
    public void remove(String name) {
        entries.removeIf(entry -> entry.host.name().equals(name));
    }

    /** Returns the host that has published a port, or empty if none or several have. */
    public Optional<Host> hostOf(int port) {
        List<Host> hosts = entries.stream().filter(entry -> entry.port == port).map(Entry::host).distinct().toList();
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
    }
}
