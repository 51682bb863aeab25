package dev.detsim.testcontainers.bridge;

import dev.detsim.Node;
import dev.detsim.Sim;
import java.util.List;
import java.util.Map;

/** The simulated counterpart of a Docker image. An implementation has a constructor without parameters, and is listed in {@link Server}. */
public interface Image {
    /**
     * A server that accepts clients.
     *
     * @param ports   for each port that the image exposes to clients, the port of the node
     * @param notices how the server differs from the container, each as the predicate of a sentence
     */
    record Started(Node node, Map<Integer, Integer> ports, List<String> notices) {
    }

    /**
     * Starts a server on a new node with this name.
     *
     * @throws UnsupportedFeature if the recipe asks for something that the server would not honor
     * @throws ServerUnavailable  if the server is missing, or cannot run in a simulation
     * @throws Exception          if the container would not start with Docker either
     */
    Started start(Sim sim, String name, Recipe recipe) throws Exception;
}
