package dev.detsim.testcontainers.bridge;

import dev.detsim.EscapeError;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.world.Containers;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** Starts and stops the node of a container. The agent's hooks call it by name, and only in a simulation. */
public final class Bridge {
    private static final String STARTED = "containerIsStarted";
    /** In Testcontainers 1.17, this class uses the callback only to set the broker's listeners, with a command in the container. */
    private static final String DOCKER_ONLY_CALLBACK = "org.testcontainers.containers.KafkaContainer";

    private Bridge() {
    }

    /** Replaces {@code GenericContainer.doStart}. */
    public static void start(Object generic) throws Throwable {
        var container = (GenericContainer<?>) generic;
        var internals = new Internals(container);
        Containers all = Worlds.containers().orElseThrow();
        internals.call("configure");
        String what = "the container [" + container.getDockerImageName() + "]";
        Image.Started server = startNode(all, container, what);
        var info = new NodeInfo(server);
        internals.setInfo(info);
        try {
            if (!internals.implementer(STARTED).equals(DOCKER_ONLY_CALLBACK)) {
                internals.call(STARTED, info, false);
            }
        } catch (Exception e) {
            throw didNotStart(all, what, e);
        }
        all.started(server.node(), server.ports().values(),
                server.notices().stream().map(notice -> what + " " + notice).toList());
    }

    private static Image.Started startNode(Containers all, GenericContainer<?> container, String what)
            throws ReflectiveOperationException {
        var name = DockerImageName.parse(container.getDockerImageName());
        Server server = Server.of(name).orElseThrow(() -> all.refuse(what,
                "replace it with a node or a fake. Only the official images of PostgreSQL and Kafka become nodes"));
        Image image = server.image().orElseThrow(() -> all.refuse(what + " without " + server.module(),
                "add dev.detsim:" + server.module() + " to the class path"));
        try {
            return image.start(all.sim(), all.newName(server.word()), Recipes.of(container, name));
        } catch (UnsupportedFeature e) {
            throw all.refuse(what + " with " + e.getMessage(), "configure the container without that");
        } catch (Exception e) {
            throw didNotStart(all, what, e);
        }
    }

    private static EscapeError didNotStart(Containers all, String what, Exception cause) {
        EscapeError error = all.refuse(what + ", whose node did not start (" + cause + "),", "remove that cause");
        error.addSuppressed(cause);
        return error;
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
