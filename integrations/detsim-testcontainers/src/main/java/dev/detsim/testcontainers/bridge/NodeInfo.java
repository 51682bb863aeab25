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

/** Describes a node as Docker describes a container. Testcontainers takes the mapped ports and the state from it. */
public final class NodeInfo extends InspectContainerResponse {
    private static final long serialVersionUID = 1L;
    private final transient Image.Started server;

    NodeInfo(Image.Started server) {
        this.server = server;
    }

    /** Returns the node that stands for the container. */
    public dev.detsim.Node node() {
        return server.node();
    }

    @Override
    public String getId() {
        return node().name();
    }

    @Override
    public String getName() {
        return "/" + node().name();
    }

    @Override
    public ContainerState getState() {
        return new ContainerState() {
            private static final long serialVersionUID = 1L;

            @Override
            public Boolean getRunning() {
                return node().isRunning();
            }

            @Override
            public String getStatus() {
                return node().isRunning() ? "running" : "exited";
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
                server.ports()
                        .forEach((exposed, own) -> ports.bind(ExposedPort.tcp(exposed), Ports.Binding.bindPort(own)));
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
