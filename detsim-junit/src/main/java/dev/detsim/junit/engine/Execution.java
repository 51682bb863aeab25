package dev.detsim.junit.engine;

import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.runner.trial.Surroundings;
import dev.detsim.runner.verdict.TestOutcome;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;

/** Walks the tree of descriptors, one simulation after the other: it is the seeds that run in parallel. */
final class Execution {
    private static final String CANCELLED = "the run was canceled";

    private final ExecutionRequest request;
    private final EngineExecutionListener listener;
    private final Surroundings around;
    private final Knobs options;
    /** Created for the first simulation, because the options of a run without simulations need not be valid. */
    private @Nullable SubjectRunner runner;

    Execution(ExecutionRequest request, Surroundings around, Knobs options) {
        this.request = request;
        this.listener = request.getEngineExecutionListener();
        this.around = around;
        this.options = options;
    }

    void run() {
        try {
            execute(request.getRootTestDescriptor());
        } finally {
            if (runner != null) {
                runner.close();
            }
        }
    }

    private SubjectRunner runner() {
        if (runner == null) {
            runner = new SubjectRunner(around, around.settings(options));
        }
        return runner;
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
                runner().reject(simulation.test(), error);
                return TestExecutionResult.failed(error);
            }
            var verdicts = runner().run(simulation.test(), AnnotationDefaults.of(simulation.simulation()),
                    _ -> request.getCancellationToken().isCancellationRequested());
            return switch (verdicts.whole()) {
                case TestOutcome.Passed() -> TestExecutionResult.successful();
                case TestOutcome.Aborted(Throwable reason) -> TestExecutionResult.aborted(reason);
                case TestOutcome.Failed(Throwable error) -> TestExecutionResult.failed(error);
            };
        } catch (ReflectiveOperationException | RuntimeException | Error thrown) {
            return TestExecutionResult.failed(thrown);
        }
    }
}
