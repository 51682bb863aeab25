package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.detsim.junit.Simulation;
import dev.detsim.testcontainers.SimulatedContainers;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.rnorth.ducttape.RetryCountExceededException;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.images.builder.Transferable;

/** Tests with subclasses of a container. {@link ContainerTest} runs them. The expected steps follow {@code GenericContainer}'s source. */
final class ContainerSubclassSamples {
    private static final List<String> START = List.of("configure", "created", "starting", "wait", "started");
    private static final List<String> STOP = List.of("stop", "stopping", "stopped");
    private static final String SCRIPT = "/docker-entrypoint-initdb.d/1.sql";

    private ContainerSubclassSamples() {
    }

    /** Records its steps, and throws from the first call of one of them. */
    private static class Recording extends PostgreSQLContainer<Recording> {
        final List<String> steps = new ArrayList<>();
        private final String failing;

        Recording(String failing) {
            super("postgres:9.6");
            this.failing = failing;
        }

        void step(String name) {
            boolean isFirst = !steps.contains(name);
            steps.add(name);
            if (isFirst && name.equals(failing)) {
                throw new IllegalStateException("broken " + name);
            }
        }

        @Override
        protected void configure() {
            super.configure();
            step("configure");
        }

        @Override
        protected void containerIsCreated(String id) {
            assertThat(id).isEqualTo(getContainerId()).isEqualTo(getHost());
            assertThat(getContainerInfo()).isNull();
            step("created");
        }

        @Override
        protected void containerIsStarting(InspectContainerResponse info) {
            assertThat(info.getId()).isEqualTo(getContainerId());
            step("starting");
        }

        @Override
        protected void waitUntilContainerStarted() {
            super.waitUntilContainerStarted();
            assertListens();
            step("wait");
        }

        @Override
        protected void containerIsStarted(InspectContainerResponse info) {
            super.containerIsStarted(info);
            step("started");
        }

        @Override
        public void stop() {
            step("stop");
            super.stop();
        }

        @Override
        protected void containerIsStopping(InspectContainerResponse info) {
            if (steps.contains("wait")) {
                assertListens();
            }
            step("stopping");
        }

        @Override
        protected void containerIsStopped(InspectContainerResponse info) {
            assertThat(info == null || !isRunning()).isTrue();
            step("stopped");
        }

        private void assertListens() {
            try {
                new Socket("localhost", getMappedPort(POSTGRESQL_PORT)).close();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    static class Called {
        @Simulation(seeds = 1)
        void inOrder() {
            var db = new Recording("");
            db.start();
            assertThat(db.steps).isEqualTo(START);
            db.stop();
            assertThat(db.steps).endsWith("started", "stop", "stopping", "stopped");
        }

        @Simulation(seeds = 1)
        void aFailingStepStopsTheContainer() {
            assertThatThrownBy(new Recording("configure")::start).isInstanceOf(ContainerLaunchException.class).cause()
                    .hasMessage("broken configure");
            for (String step : START.subList(1, START.size())) {
                var db = new Recording(step);
                assertThatThrownBy(db::start).isInstanceOf(ContainerLaunchException.class).cause()
                        .isInstanceOf(RetryCountExceededException.class).cause()
                        .isInstanceOf(ContainerLaunchException.class).cause().hasMessage("broken " + step);
                var expected = new ArrayList<>(START.subList(0, START.indexOf(step) + 1));
                expected.addAll(STOP);
                assertThat(db.steps).isEqualTo(expected);
                assertThat(db.getContainerId()).isNull();
            }
            assertThat(SimulatedContainers.nodes()).isEmpty();
        }

        @Simulation(seeds = 1)
        void aFailingServerStopsTheContainer() {
            var db = new Recording("").withCopyToContainer(Transferable.of("selct 1;"), SCRIPT);
            assertThatThrownBy(db::start).hasStackTraceContaining("syntax error");
            assertThat(db.steps).containsExactly("configure", "created", "starting", "stop", "stopping", "stopped");
        }

        @Simulation(seeds = 1)
        void aFailedAttemptIsRepeated() {
            var db = new Recording("starting").withStartupAttempts(2);
            db.start();
            assertThat(db.steps).containsExactly("configure", "created", "starting", "stop", "stopping", "stopped",
                    "created", "starting", "wait", "started");
            assertThat(SimulatedContainers.nodes()).hasSize(1);
        }

        @Simulation(seeds = 1)
        void aFailingStopLeavesTheServerRunning() {
            var db = new Recording("stopping");
            db.start();
            var node = SimulatedContainers.node(db).orElseThrow();
            assertThatThrownBy(db::stop).hasMessage("broken stopping");
            assertThat(db.getContainerId()).isNull();
            assertThat(node.isRunning()).isTrue();
        }

        @Simulation(seeds = 1)
        void ownWaitStrategy() {
            var db = new Recording("strategy");
            db.waitingFor(new WaitAllStrategy().withStrategy(Wait.forListeningPort())
                    .withStrategy(new AbstractWaitStrategy() {
                        @Override
                        protected void waitUntilReady() {
                            db.step("strategy");
                        }
                    }));
            assertThatThrownBy(db::start).hasRootCauseMessage("broken strategy");
        }

        @Simulation(seeds = 1)
        void ownStartupCheck() {
            var db = new Recording("").withStartupCheckStrategy(new StartupCheckStrategy() {
                @Override
                public StartupStatus checkStartupState(DockerClient docker, String id) {
                    return StartupStatus.FAILED;
                }
            });
            assertThatThrownBy(db::start).hasRootCauseMessage("Container did not start correctly.");
        }

        @Simulation(seeds = 1)
        void aSubclassWithACreationCallbackCannotBeReused() {
            assertThatThrownBy(new Recording("").withReuse(true)::start)
                    .hasRootCauseMessage("This container does not support reuse");
        }
    }

    static class Refused {
        @Simulation(seeds = 1)
        void dockerCommandInACallback() {
            new Recording("") {
                @Override
                protected void containerIsCreated(String id) {
                    copyFileToContainer(Transferable.of("select 1;"), SCRIPT);
                }
            }.start();
        }

        @Simulation(seeds = 1)
        void ownCopy() {
            new Recording("") {
                @Override
                public void copyFileToContainer(Transferable file, String path) {
                    step("copy");
                }
            }.withCopyToContainer(Transferable.of("select 1;"), SCRIPT).start();
        }

        @Simulation(seeds = 1)
        void ownOutput() {
            new Recording("") {
                @Override
                public void followOutput(Consumer<OutputFrame> consumer) {
                    step("follow");
                }
            }.withLogConsumer(_ -> {
            }).start();
        }
    }
}
