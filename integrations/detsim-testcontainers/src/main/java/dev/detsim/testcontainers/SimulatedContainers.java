package dev.detsim.testcontainers;

import static java.util.Objects.requireNonNull;

import dev.detsim.Node;
import dev.detsim.api.Detsim;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.world.Containers;
import dev.detsim.testcontainers.bridge.NodeInfo;
import java.util.List;
import java.util.Optional;
import org.testcontainers.containers.ContainerState;

/**
 * In a simulation, Testcontainers starts a node in place of a PostgreSQL or Kafka container. This class finds that node, for faults:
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
