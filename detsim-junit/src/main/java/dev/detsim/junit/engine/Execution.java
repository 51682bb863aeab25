package dev.detsim.junit.engine;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.launch.GradleWorker;
import dev.detsim.runner.launch.Interrupts;
import dev.detsim.runner.launch.TestHost;
import dev.detsim.runner.launch.TestHosts;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.opentest4j.TestAbortedException;

/** Runs the simulations of a request one after the other. Only their seeds run in parallel. */
final class Execution {
    private static final boolean CAN_CANCEL = Requirements.hasClass("org.junit.platform.engine.CancellationToken");

    private final ExecutionRequest request;
    private final EngineExecutionListener listener;
    private final DetsimEngine.Hosts hosts;
    /** Opened for the first simulation that runs, because it may need a child JVM. */
    private @Nullable TestHost host;
    private final boolean skips;
    /** The number of simulations that were reported as skipped because of {@code detsim.skip}. */
    private int skipped;
    /** The number of simulations that have not finished, including the current one. */
    private long remaining;
    private List<Method> methods = List.of();

    @FunctionalInterface
    private interface Step {
        void run() throws Throwable;
    }

    Execution(ExecutionRequest request, DetsimEngine.Hosts hosts) {
        this.request = request;
        this.listener = request.getEngineExecutionListener();
        this.hosts = hosts;
        this.skips = SkipOption.isOn(request.getConfigurationParameters());
    }

    void run() {
        var root = request.getRootTestDescriptor();
        methods = root.getDescendants().stream().filter(SimulationDescriptor.class::isInstance)
                .map(each -> ((SimulationDescriptor) each).test().method()).toList();
        remaining = methods.size();
        if (!root.getChildren().isEmpty()) {
            GradleWorker.warnIfUntracked();
        }
        report(root, () -> {
            try {
                root.getChildren().forEach(this::execute);
                SkipOption.print(skipped);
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
            runOrSkip(simulation);
            remaining--;
        } else if (descriptor instanceof FailingDescriptor) {
            report(descriptor, () -> {
                throw new AgentException(descriptor.getDisplayName());
            });
        } else {
            report(descriptor, () -> descriptor.getChildren().forEach(this::execute));
        }
    }

    private void runOrSkip(SimulationDescriptor simulation) {
        if (skips) {
            skipped++;
            listener.executionSkipped(simulation, SkipOption.REASON);
        } else {
            simulation.disabled().ifPresentOrElse(reason -> listener.executionSkipped(simulation, reason),
                    () -> report(simulation, () -> run(simulation)));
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
                run(simulation, tests, TestHost.Case.whole(reference).firstOf(remaining));
            }
            var selected = simulation.selected(cases);
            selected.forEach(one -> {
                long sweeps = remaining * (selected.size() - selected.indexOf(one));
                var invocation = simulation.add(one);
                listener.dynamicTestRegistered(invocation);
                report(invocation, () -> run(invocation, tests, one.firstOf(sweeps)));
            });
        } finally {
            thread.setContextClassLoader(usual);
        }
    }

    /** An interrupt cancels the sweep in a child JVM, which then reports it as aborted. */
    private void run(TestDescriptor test, TestHost tests, TestHost.Case one) throws Throwable {
        try (var interrupts = Interrupts.suspend()) {
            try {
                tests.run(one, this::isCanceled).forEach(check -> {
                    listener.reportingEntryPublished(test, ReportEntry.from(TestHost.INCOMPLETE, check));
                    GradleWorker.show("detsim: warning: " + test.getDisplayName() + ": " + check);
                });
            } catch (TestAbortedException aborted) {
                interrupts.check();
                throw aborted;
            }
            interrupts.check();
        }
    }

    private TestHost host(Optional<Class<?>> test) throws Throwable {
        Requirements.missing().ifPresent(reason -> {
            throw new AgentException(reason);
        });
        if (host == null) {
            host = hosts.open(DetsimEngine.parameters(request.getConfigurationParameters()), test, methods);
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
        var interrupts = Interrupts.suspend();
        try (interrupts) {
            step.run();
            return TestExecutionResult.successful();
        } catch (TestAbortedException e) {
            return TestExecutionResult.aborted(e);
        } catch (Throwable e) {
            GradleWorker.showFailure(e);
            return TestExecutionResult.failed(e);
        }
    }

    private boolean isCanceled() {
        return CAN_CANCEL && request.getCancellationToken().isCancellationRequested();
    }
}
