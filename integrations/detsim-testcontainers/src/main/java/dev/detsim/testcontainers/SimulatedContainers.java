package dev.detsim.testcontainers;

import static java.util.Objects.requireNonNull;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.world.Containers;
import dev.detsim.testcontainers.bridge.Mappings;
import dev.detsim.testcontainers.bridge.NodeInfo;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.ContainerState;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * In a simulation, Testcontainers starts a node in place of the container of a known server. This class finds that node, for faults:
 *
 * <pre>{@code
 * SimulatedContainers.node(postgres).ifPresent(Node::restart);
 * }</pre>
 *
 * <p>Outside of a simulation there are no nodes, so the same test still runs with Docker.
 */
public final class SimulatedContainers {
    private SimulatedContainers() {
    }

    /** Starts the node that stands for a container. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Starts a node with this name, and returns it when its server is ready. It must listen on the container's exposed ports.
         * detsim applies none of the container's command, variables and files, so take from the container what the server needs.
         */
        Node start(Sim sim, String name, GenericContainer<?> container) throws Exception;
    }

    /**
     * Makes the containers of an image start as nodes. Call it in each run before they start, for example in a static initializer of the
     * test class. It also overrides an image that detsim knows. Outside of a simulation, it has no effect.
     *
     * @param image the image's name, such as {@code mongo}. Its registry and tag are ignored
     * @throws IllegalArgumentException if that is not the name of an image
     */
    public static void map(String image, Starter starter) {
        var name = DockerImageName.parse(requireNonNull(image, "image is [null]: expected a name such as mongo"));
        name.assertValid();
        requireNonNull(starter, "starter is [null]: expected code that starts a node");
        Mappings.put(name, container -> new MappedImage(name.getRepository(), starter, container));
    }

    /** Returns the node of a container, or empty if the container is not simulated, not started yet, or stopped. */
    public static Optional<Node> node(ContainerState container) {
        requireNonNull(container, "container is [null]: expected a container of Testcontainers");
        return container.getContainerInfo() instanceof NodeInfo info ? info.node() : Optional.empty();
    }

    /** Returns the nodes of all containers that have started and not stopped, including those of {@code jdbc:tc:} URLs. */
    public static List<Node> nodes() {
        return Detsim.where().isEmpty() ? List.of() : Worlds.containers().map(Containers::nodes).orElse(List.of());
    }
}
