package dev.detsim.testcontainers;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.testcontainers.SimulatedContainers.Starter;
import dev.detsim.testcontainers.bridge.Image;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.testcontainers.containers.GenericContainer;

/** An image for which the test starts a node itself. */
record MappedImage(String repository, Starter starter, GenericContainer<?> container) implements Image {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    @Override
    public Started start(Sim sim, String name, Recipe recipe) throws Exception {
        Node node = startNode(sim, name);
        if (node == null || !node.name().equals(name)) {
            throw new IllegalStateException("the starter of the image [" + repository + "] returned the node [" + node
                    + "]: expected a running node with the name that it was given, " + name);
        }
        var ports = new TreeMap<Integer, Integer>();
        for (int port : container.getExposedPorts()) {
            node.awaitPort(port, START_TIMEOUT);
            ports.put(port, port);
        }
        return new Started(node, ports, List.of());
    }

    private Node startNode(Sim sim, String name) throws Exception {
        try {
            return starter.start(sim, name, container);
        } catch (RuntimeException e) {
            throw ServerUnavailable.isReason(e) ? new ServerUnavailable(e) : e;
        }
    }
}
