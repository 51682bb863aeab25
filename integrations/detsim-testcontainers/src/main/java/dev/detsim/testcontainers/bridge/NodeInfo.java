package dev.detsim.testcontainers.bridge;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.NetworkSettings;
import com.github.dockerjava.api.model.Ports;
import dev.detsim.EscapeError;
import dev.detsim.core.run.Worlds;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes a node as Docker describes a container. Testcontainers takes the mapped ports and the state from it. */
public final class NodeInfo extends InspectContainerResponse {
    private static final long serialVersionUID = 1L;
    private final String name;
    private final transient Image.@Nullable Started server;

    /** Describes the container with this name. The server is null if it has exited during its start. */
    NodeInfo(String name, Image.@Nullable Started server) {
        this.name = name;
        this.server = server;
    }

    /** Returns the node that stands for the container, or empty if its server did not start. */
    public Optional<dev.detsim.Node> node() {
        return Optional.ofNullable(server).map(Image.Started::node);
    }

    @Override
    public String getId() {
        return name;
    }

    @Override
    public String getName() {
        return "/" + name;
    }

    @Override
    public ContainerState getState() {
        return new ContainerState() {
            private static final long serialVersionUID = 1L;

            @Override
            public Boolean getRunning() {
                return server != null && server.node().isRunning();
            }

            @Override
            public String getStatus() {
                return getRunning() ? "running" : "exited";
            }
        };
    }

    @Override
    public NetworkSettings getNetworkSettings() {
        return new NetworkSettings() {
            private static final long serialVersionUID = 1L;

            @Override
            public Ports getPorts() {
                var ports = new Ports();
                if (server != null) {
                    server.ports().forEach(
                            (exposed, own) -> ports.bind(ExposedPort.tcp(exposed), Ports.Binding.bindPort(own)));
                }
                return ports;
            }

            @Override
            public Map<String, ContainerNetwork> getNetworks() {
                throw unavailable("networks");
            }
        };
    }

    @Override
    public ContainerConfig getConfig() {
        throw unavailable("configuration");
    }

    @Override
    public HostConfig getHostConfig() {
        throw unavailable("host configuration");
    }

    private EscapeError unavailable(String part) {
        return Worlds.containers().orElseThrow().refuse("the Docker " + part + " of the container [" + getId() + "]",
                "use the container's getHost and getMappedPort");
    }

    /** Unlike the inherited method, this one reads no unavailable part. */
    @Override
    public String toString() {
        return "node " + getId();
    }
}
