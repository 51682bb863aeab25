package dev.detsim.testcontainers.bridge;

import dev.detsim.EscapeError;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.world.Containers;
import java.util.List;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** Starts and stops the node of a container. The agent's hooks call it by name, and only in a simulation. */
public final class Bridge {
    private static final String STARTED = "containerIsStarted";
    /** In Testcontainers 1.17, this class uses the callback only to set the broker's listeners, with a command in the container. */
    private static final String DOCKER_ONLY_CALLBACK = "org.testcontainers.containers.KafkaContainer";

    private Bridge() {
    }

    /** Replaces {@code GenericContainer.doStart}. Only a limit of detsim is refused; any other error fails as it does with Docker. */
    public static void start(Object generic) throws Throwable {
        var container = (GenericContainer<?>) generic;
        Containers all = Worlds.containers().orElseThrow();
        new Internals(container).call("configure");
        String what = "the container [" + container.getDockerImageName() + "]";
        try {
            Image.Started server = startNode(all, container, what);
            List<String> notices = server.notices().stream().map(notice -> what + " " + notice).toList();
            initialize(container, server, notices);
            all.started(server.node(), server.ports().values(), notices);
        } catch (UnsupportedFeature e) {
            throw all.refuse(what + " with " + e.getMessage(), "configure the container without that");
        } catch (ServerUnavailable e) {
            EscapeError error = all.refuse(what + ", whose node did not start (" + e.getCause() + "),",
                    "remove that cause");
            error.addSuppressed(e);
            throw error;
        } catch (Exception e) {
            throw new ContainerLaunchException("Container startup failed for image " + container.getDockerImageName(),
                    e);
        }
    }

    private static Image.Started startNode(Containers all, GenericContainer<?> container, String what)
            throws Exception {
        var name = DockerImageName.parse(container.getDockerImageName());
        Server server = Server.of(name).orElseThrow(() -> all.refuse(what,
                "replace it with a node or a fake. Only the official images of PostgreSQL and Kafka become nodes"));
        try {
            Image image = server.image().orElseThrow(() -> all.refuse(what + " without " + server.module(),
                    "add dev.detsim:" + server.module() + " to the class path"));
            return image.start(all.sim(), all.newName(server.word()), Recipes.of(container, name));
        } catch (ReflectiveOperationException unsupportedVersion) {
            throw new ServerUnavailable(unsupportedVersion);
        }
    }

    /** Runs the container's callback, which includes {@code withInitScript}. A container whose callback fails is left stopped. */
    private static void initialize(GenericContainer<?> container, Image.Started server, List<String> notices)
            throws Throwable {
        var internals = new Internals(container);
        var info = new NodeInfo(server);
        internals.setInfo(info);
        try {
            if (!internals.implementer(STARTED).equals(DOCKER_ONLY_CALLBACK)) {
                internals.call(STARTED, info, false);
            }
        } catch (Exception e) {
            server.node().kill();
            internals.setInfo(null);
            // A notice may explain the error, such as a server that is older than the image.
            throw notices.isEmpty() ? e : new ContainerLaunchException(String.join("; ", notices), e);
        }
    }

    /** Replaces {@code GenericContainer.stop}, which kills the container. */
    public static void stop(Object generic) throws Throwable {
        var container = (GenericContainer<?>) generic;
        var internals = new Internals(container);
        var info = (NodeInfo) container.getContainerInfo();
        Worlds.containers().orElseThrow().stopping(info.node());
        try {
            internals.call("containerIsStopping", info);
            info.node().kill();
            internals.call("containerIsStopped", info);
        } finally {
            internals.setInfo(null);
        }
    }
}
