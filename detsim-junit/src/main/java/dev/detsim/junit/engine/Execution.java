package dev.detsim.junit.engine;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.launch.TestHost;
import dev.detsim.runner.launch.TestHosts;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.opentest4j.TestAbortedException;

/** Runs the simulations of a request one after the other. Only their seeds run in parallel. */
final class Execution {
    private static final boolean CAN_CANCEL = Requirements.hasClass("org.junit.platform.engine.CancellationToken");

    private final ExecutionRequest request;
    private final EngineExecutionListener listener;
    private final DetsimEngine.Hosts hosts;
    /** Opened for the first simulation that runs, because it may need a child JVM. */
    private @Nullable TestHost host;

    @FunctionalInterface
    private interface Step {
        void run() throws Throwable;
    }

    Execution(ExecutionRequest request, DetsimEngine.Hosts hosts) {
        this.request = request;
        this.listener = request.getEngineExecutionListener();
        this.hosts = hosts;
    }

    void run() {
        var root = request.getRootTestDescriptor();
        report(root, () -> {
            try {
                root.getChildren().forEach(this::execute);
                if (root.getChildren().isEmpty() && TestHosts.isJdkSupported() && Requirements.missing().isEmpty()) {
                    host(Optional.empty()); // Reports a misspelled or invalid option, such as detsim.all.
                }
            } finally {
                if (host != null) {
                    host.close();
                }
            }
        });
    }

    private void execute(TestDescriptor descriptor) {
        if (descriptor instanceof SimulationDescriptor simulation) {
            simulation.disabled().ifPresentOrElse(reason -> listener.executionSkipped(simulation, reason),
                    () -> report(simulation, () -> run(simulation)));
        } else if (descriptor instanceof FailingDescriptor) {
            report(descriptor, () -> {
                throw new AgentException(descriptor.getDisplayName());
            });
        } else {
            report(descriptor, () -> descriptor.getChildren().forEach(this::execute));
        }
    }

    private void run(SimulationDescriptor simulation) throws Throwable {
        var type = simulation.test().owner().type();
        var reference = simulation.test().reference();
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        thread.setContextClassLoader(type.getClassLoader());
        try {
            var tests = host(Optional.of(type));
            var cases = simulation.isContainer() ? tests.cases(reference) : List.<TestHost.Case>of();
            if (cases.isEmpty()) {
                tests.run(TestHost.Case.whole(reference), this::isCanceled);
            }
            simulation.selected(cases).forEach(one -> {
                var invocation = simulation.add(one);
                listener.dynamicTestRegistered(invocation);
                report(invocation, () -> tests.run(one, this::isCanceled));
            });
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    private TestHost host(Optional<Class<?>> test) throws Throwable {
        Requirements.missing().ifPresent(reason -> {
            throw new AgentException(reason);
        });
        if (host == null) {
            host = hosts.open(DetsimEngine.parameters(request.getConfigurationParameters()), test);
        }
        return host;
    }

    private void report(TestDescriptor descriptor, Step step) {
        if (isCanceled()) {
            listener.executionSkipped(descriptor, "the run was canceled");
            return;
        }
        listener.executionStarted(descriptor);
        listener.executionFinished(descriptor, result(step));
    }

    private static TestExecutionResult result(Step step) {
        try {
            step.run();
            return TestExecutionResult.successful();
        } catch (TestAbortedException e) {
            return TestExecutionResult.aborted(e);
        } catch (Throwable e) {
            showInGradle(e);
            return TestExecutionResult.failed(e);
        }
    }

    /** By default, Gradle's console shows neither the message of a failure nor {@code System.err}, but it shows the real stream. */
    private static void showInGradle(Throwable failure) {
        if (System.getProperty("org.gradle.test.worker") != null && System.getProperty("detsim.command") == null) {
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                    .println("detsim: " + failure.getMessage());
        }
    }

    private boolean isCanceled() {
        return CAN_CANCEL && request.getCancellationToken().isCancellationRequested();
    }
}
