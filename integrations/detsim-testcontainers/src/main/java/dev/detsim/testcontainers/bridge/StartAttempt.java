package dev.detsim.testcontainers.bridge;

import dev.detsim.EscapeError;
import dev.detsim.core.world.Containers;
import dev.detsim.testcontainers.bridge.Mappings.Match;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.IsRunningStartupCheckStrategy;
import org.testcontainers.containers.startupcheck.MinimumDurationRunningStartupCheckStrategy;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.utility.DockerImageName;

/** One attempt to start a container as a node. It calls the overridable steps in the order of {@code GenericContainer.tryStart}. */
final class StartAttempt {
    private static final String STARTED = "containerIsStarted";
    /** In Testcontainers 1.17, this class uses the callback only to set the broker's listeners, with a command in the container. */
    private static final String DOCKER_ONLY_CALLBACK = "org.testcontainers.containers.KafkaContainer";
    /** The startup checks that only ask Docker whether the container is running. */
    private static final Set<Class<?>> RUNNING_CHECKS =
            Set.of(IsRunningStartupCheckStrategy.class, MinimumDurationRunningStartupCheckStrategy.class);

    private final GenericContainer<?> container;
    private final Internals internals;
    private final Containers all;
    private final String what;
    private List<String> notices = List.of();

    StartAttempt(GenericContainer<?> container, Containers all) {
        this.container = container;
        this.internals = new Internals(container);
        this.all = all;
        this.what = "the container [" + container.getDockerImageName() + "]";
    }

    /** Starts the container. After an exception, the container is stopped. A refusal is an {@link Error}, so it is never retried. */
    void run() {
        try {
            start();
        } catch (UnsupportedFeature e) {
            throw all.refuse(what + " with " + e.getMessage(), "configure the container without that");
        } catch (ServerUnavailable e) {
            EscapeError error = all.refuse(what + ", whose node did not start (" + e.getCause() + "),",
                    "remove that cause");
            error.addSuppressed(e);
            throw error;
        } catch (Exception e) {
            if (container.getContainerId() != null) {
                container.stop();
            }
            // A notice may explain the error, such as a server that is older than the image.
            throw new ContainerLaunchException(
                    "Could not create/start container" + (notices.isEmpty() ? "" : ": " + String.join("; ", notices)),
                    e);
        }
    }

    @SuppressWarnings("deprecation") // Testcontainers itself calls this form of the startup check
    private void start() throws Exception {
        Image.Started server = createAndStart();
        notices = server.notices().stream().map(notice -> what + " " + notice).toList();
        all.publish(server.node(), server.ports().values());
        var info = new NodeInfo(server.node().name(), server);
        reportStarting(info);
        var check = (StartupCheckStrategy) internals.get("startupCheckStrategy");
        if (!RUNNING_CHECKS.contains(check.getClass()) && !check.waitUntilStartupSuccessful(container)) {
            throw new IllegalStateException("Container did not start correctly.");
        }
        internals.call("waitUntilContainerStarted");
        if (!internals.isImplementedBy(DOCKER_ONLY_CALLBACK, STARTED)) {
            internals.call(STARTED, info, false);
        }
        all.started(server.node(), notices);
    }

    private Image.Started createAndStart() throws Exception {
        var imageName = DockerImageName.parse(container.getDockerImageName());
        Optional<Match> mapped = Mappings.find(imageName, container);
        Match match;
        Recipe recipe;
        try {
            match = mapped.isPresent() ? mapped.get() : builtIn(imageName);
            recipe = Recipes.of(container, imageName);
        } catch (ReflectiveOperationException unsupportedVersion) {
            throw new ServerUnavailable(unsupportedVersion);
        }
        if (container.isShouldBeReused() && Boolean.FALSE.equals(internals.call("canBeReused"))) {
            throw new IllegalStateException("This container does not support reuse");
        }
        String name = all.newName(match.nodeName());
        internals.setState(name, null);
        internals.call("containerIsCreated", name);
        return startServer(match.image(), name, recipe);
    }

    private Match builtIn(DockerImageName imageName) throws ReflectiveOperationException {
        Server server = Server.of(imageName).orElseThrow(() -> all.refuse(what,
                "map its image to a node with SimulatedContainers.map, or replace it with a fake"));
        Image image = server.image().orElseThrow(() -> all.refuse(what + " without " + server.module(),
                "add dev.detsim:" + server.module() + " to the class path"));
        return new Match(server.word(), image);
    }

    /** With Docker, the container of a server that fails still starts, and only the wait for the server fails. */
    private Image.Started startServer(Image image, String name, Recipe recipe) throws Exception {
        try {
            return image.start(all.sim(), name, recipe);
        } catch (UnsupportedFeature | ServerUnavailable refusal) {
            throw refusal;
        } catch (Exception failure) {
            try {
                reportStarting(new NodeInfo(name, null));
            } catch (Exception e) {
                failure.addSuppressed(e);
            }
            throw failure;
        }
    }

    private void reportStarting(NodeInfo info) throws Exception {
        internals.setState(info.getId(), info);
        internals.call("containerIsStarting", info, false);
    }
}
