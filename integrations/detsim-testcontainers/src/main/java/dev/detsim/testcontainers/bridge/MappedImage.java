package dev.detsim.testcontainers.bridge;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.common.ServerException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** An image for which the test starts a node itself. */
public final class MappedImage implements Image {
    /** By repository. Like the test's own static fields, this one starts empty in each run. */
    private static final Map<String, Starter> STARTERS = Collections.synchronizedMap(new TreeMap<>());
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final String repository;
    private final Starter starter;
    private final GenericContainer<?> container;

    /** The same as {@code SimulatedContainers.Starter}, whose package depends on this one. */
    @FunctionalInterface
    public interface Starter {
        /** Starts a node with this name. */
        Node start(Sim sim, String name, GenericContainer<?> container) throws Exception;
    }

    private MappedImage(String repository, Starter starter, GenericContainer<?> container) {
        this.repository = repository;
        this.starter = starter;
        this.container = container;
    }

    /** Maps all tags of an image. */
    public static void put(DockerImageName image, Starter starter) {
        STARTERS.put(image.getRepository(), starter);
    }

    static Optional<MappedImage> of(DockerImageName image, GenericContainer<?> container) {
        return List.copyOf(STARTERS.entrySet()).stream()
                .filter(entry -> Server.isOneOf(image, Pattern.quote(entry.getKey())))
                .findFirst().map(entry -> new MappedImage(entry.getKey(), entry.getValue(), container));
    }

    /** Returns the name of the image's first node. */
    String word() {
        return repository.replaceFirst(".*/", "").replaceAll("[^a-z0-9]+", "-");
    }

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
            // Such a cause means that the machine lacks the server, or cannot run it.
            throw e.getCause() instanceof ServerException missing ? new ServerUnavailable(missing) : e;
        }
    }
}
