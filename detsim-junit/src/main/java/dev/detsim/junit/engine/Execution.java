package dev.detsim.junit.engine;

import dev.detsim.runner.option.Knobs;
import java.util.stream.Collectors;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;

/** Walks the tree of descriptors, one simulation after the other: it is the seeds that run in parallel. */
final class Execution {
    private static final String CANCELLED = "the run was canceled";

    private final ExecutionRequest request;
    private final EngineExecutionListener listener;
    private final SubjectRunner runner;

    Execution(ExecutionRequest request, Surroundings around, Knobs knobs) {
        this.request = request;
        this.listener = request.getEngineExecutionListener();
        this.runner = new SubjectRunner(around, knobs, request.getCancellationToken()::isCancellationRequested);
    }

    void run() {
        try (runner) {
            execute(request.getRootTestDescriptor());
        }
    }

    private void execute(TestDescriptor descriptor) {
        if (request.getCancellationToken().isCancellationRequested()) {
            listener.executionSkipped(descriptor, CANCELLED);
        } else if (descriptor instanceof SimulationDescriptor simulation) {
            simulation.disabled().ifPresentOrElse(
                    reason -> listener.executionSkipped(simulation, reason), () -> execute(simulation));
        } else {
            container(descriptor);
        }
    }

    private void container(TestDescriptor descriptor) {
        listener.executionStarted(descriptor);
        descriptor.getChildren().forEach(this::execute);
        listener.executionFinished(descriptor, TestExecutionResult.successful());
    }

    private void execute(SimulationDescriptor simulation) {
        listener.executionStarted(simulation);
        listener.executionFinished(simulation, result(simulation));
    }

    private TestExecutionResult result(SimulationDescriptor simulation) {
        try {
            var mistakes = ClassRules.of(simulation.test().type(), simulation.test().test());
            if (!mistakes.isEmpty()) {
                var error = new IllegalArgumentException(
                        mistakes.stream().map(Mistake::message).collect(Collectors.joining("\n")));
                error.setStackTrace(new StackTraceElement[0]);
                runner.reject(simulation.test(), error);
                return TestExecutionResult.failed(error);
            }
            return runner.run(simulation.test(), Defaults.of(simulation.simulation())).whole();
        } catch (ReflectiveOperationException | RuntimeException | Error thrown) {
            return TestExecutionResult.failed(thrown);
        }
    }
}
