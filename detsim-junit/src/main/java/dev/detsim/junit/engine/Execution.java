package dev.detsim.junit.engine;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.common.plugin.NameCheck;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.jvm.launch.Daemons;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.jvm.launch.Interrupts;
import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.runner.jvm.launch.TestHosts;
import java.io.File;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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
    private static final String HOST_OF_PLANS = "dev.detsim.junit.suite.KeptPlanHost";

    private final ExecutionRequest request;
    private final EngineExecutionListener listener;
    private final DetsimEngine.Hosts hosts;
    /** Opened for the first simulation that runs, because it may need a child JVM. */
    private @Nullable TestHost host;
    /** Whether {@link #host} runs kept plans of plain tests. One host is open at a time, so that both kinds share a child JVM. */
    private boolean isHostOfPlans;
    private boolean hasCheckedOptions;
    private final OptionValues options;
    private final boolean skips;
    /** The number of simulations that were reported as skipped because of {@code detsim.skip}. */
    private int skipped;
    /** The number of simulations that have not finished, including the current one. */
    private long remaining;
    private List<Method> methods = List.of();
    private final Map<SimulationDescriptor, List<TestHost.Case>> listed = new HashMap<>();
    /** The exceptions from preparing a case, or from listing the cases of a whole test. Each is thrown at that test's turn. */
    private final Map<TestHost.Case, Throwable> errors = new HashMap<>();

    /** The prepared cases, each with its test. */
    private final Map<TestHost.Case, SimulationDescriptor> prepared = new LinkedHashMap<>();
    /** The time for which the seeds of cases, tests and classes have run before their turn. */
    private final Map<Object, Duration> ahead = new HashMap<>();

    @FunctionalInterface
    private interface Step {
        void run() throws Throwable;
    }

    Execution(ExecutionRequest request, DetsimEngine.Hosts hosts) {
        this.request = request;
        this.listener = request.getEngineExecutionListener();
        this.hosts = hosts;
        this.options = SkipOption.options(request.getConfigurationParameters());
        this.skips = SkipOption.isOn(request.getConfigurationParameters());
    }

    void run() {
        var root = request.getRootTestDescriptor();
        methods = root.getDescendants().stream().filter(SimulationDescriptor.class::isInstance)
                .map(each -> ((SimulationDescriptor) each).test().method()).toList();
        remaining = methods.size();
        Daemons.stopIfAsked(options);
        if (!root.getChildren().isEmpty()) {
            GradleWorker.warnIfUntracked();
        }
        report(root, () -> {
            try {
                if (!skips && options.get("detsim.budget").isPresent()) {
                    root.accept(this::prepare);
                    prepared.forEach(this::addTimeAhead);
                }
                root.getChildren().forEach(this::execute);
                SkipOption.print(skipped);
                if (!hasCheckedOptions && Requirements.missing().isEmpty()) {
                    checkOptions();
                    if (root.getChildren().isEmpty()) {
                        reportIdleChecks();
                    }
                }
            } finally {
                if (host != null) {
                    host.close();
                }
            }
        });
    }

    /** A misspelled or invalid option may be the reason why nothing was simulated. Only two options are worth a child JVM to find out. */
    private void checkOptions() throws Throwable {
        boolean hasProof = options.get("detsim.prove").isPresent();
        if (TestHosts.isJdkSupported() && (!skips || hasProof)) {
            host(Optional.empty());
        } else if (hasProof || (!skips && options.get("detsim.enumerate").isPresent())) {
            host(Optional.of(DetsimEngine.class)).start();
        } else {
            var errors = NameCheck.errors(DetsimEngine.parameters(request.getConfigurationParameters()),
                    System.getProperties().stringPropertyNames(), System.getenv());
            if (!errors.isEmpty()) {
                throw new IllegalArgumentException(String.join("\n", errors));
            }
        }
    }

    private void reportIdleChecks() {
        if (!skips && !options.simulatesPlainTests() && options.get("detsim.prove").isEmpty()) {
            var given = new OptionValues(List.of(OptionValues.texts(System.getProperties()), System.getenv()));
            var classPath = Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                    .filter(entry -> !entry.isEmpty()).map(Path::of).toList();
            new IdleChecks(given, System.getenv().getOrDefault("MAVEN_CMD_LINE_ARGS", ""), Path.of("").toAbsolutePath(),
                    classPath).report(warning -> {
                        System.err.println(warning);
                        GradleWorker.show(warning);
                    });
        }
    }

    private void prepare(TestDescriptor descriptor) {
        if (descriptor instanceof SimulationDescriptor simulation && simulation.disabled().isEmpty()) {
            var whole = TestHost.Case.whole(simulation.test().reference());
            deferErrors(whole, () -> withLoaderOf(simulation, () -> {
                var tests = host(Optional.of(simulation.test().owner().type()));
                var cases = cases(simulation, tests);
                for (var one : cases.isEmpty() ? List.of(whole) : simulation.selected(cases)) {
                    deferErrors(one, () -> {
                        tests.prepare(one);
                        prepared.put(one, simulation);
                    });
                }
            }));
        }
    }

    private void addTimeAhead(TestHost.Case one, SimulationDescriptor simulation) {
        deferErrors(one, () -> withLoaderOf(simulation, () -> {
            var time = host(Optional.empty()).timeAhead(one);
            ahead.put(one, time);
            for (TestDescriptor node = simulation; !node.isRoot(); node = node.getParent().orElseThrow()) {
                ahead.merge(node, time, Duration::plus);
            }
        }));
    }

    private void deferErrors(TestHost.Case one, Step step) {
        var interrupts = Interrupts.suspend();
        try (interrupts) {
            if (!isCanceled()) {
                step.run();
            }
        } catch (Throwable e) {
            errors.put(one, e);
        }
    }

    private void throwDeferred(TestHost.Case one) throws Throwable {
        var error = errors.remove(one);
        if (error != null) {
            throw error;
        }
    }

    private List<TestHost.Case> cases(SimulationDescriptor simulation, TestHost tests) throws Throwable {
        if (simulation.isContainer() && !listed.containsKey(simulation)) {
            listed.put(simulation, tests.cases(simulation.test().reference()));
        }
        return listed.getOrDefault(simulation, List.of());
    }

    @SuppressWarnings("IfChainToSwitch") // This class is compiled for Java 17.
    private void execute(TestDescriptor descriptor) {
        if (descriptor instanceof SimulationDescriptor simulation) {
            runOrSkip(simulation);
            remaining--;
        } else if (descriptor instanceof PlansDescriptor plans) {
            runOrSkip(plans);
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
                    () -> report(simulation, () -> withLoaderOf(simulation, () -> run(simulation))));
        }
    }

    private void runOrSkip(PlansDescriptor plans) {
        if (skips) {
            skipped++;
            listener.executionSkipped(plans, SkipOption.REASON);
        } else {
            report(plans, () -> withLoaderOf(plans.testClass(), () -> run(plans, hostOfPlans(plans), plans.request())));
        }
    }

    private void run(SimulationDescriptor simulation) throws Throwable {
        var whole = TestHost.Case.whole(simulation.test().reference());
        throwDeferred(whole);
        var tests = host(Optional.of(simulation.test().owner().type()));
        var cases = cases(simulation, tests);
        if (cases.isEmpty()) {
            run(simulation, tests, whole.firstOf(remaining));
        }
        var selected = simulation.selected(cases);
        selected.forEach(one -> {
            long sweeps = remaining * (selected.size() - selected.indexOf(one));
            var invocation = simulation.add(one);
            ahead.put(invocation, ahead.getOrDefault(one, Duration.ZERO));
            listener.dynamicTestRegistered(invocation);
            report(invocation, () -> {
                throwDeferred(one);
                run(invocation, tests, one.firstOf(sweeps));
            });
        });
    }

    private static void withLoaderOf(SimulationDescriptor simulation, Step step) throws Throwable {
        withLoaderOf(simulation.test().owner().type(), step);
    }

    private static void withLoaderOf(Class<?> type, Step step) throws Throwable {
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        thread.setContextClassLoader(type.getClassLoader());
        try {
            step.run();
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
        hasCheckedOptions = true;
        if (host == null) {
            host = hosts.open(DetsimEngine.parameters(request.getConfigurationParameters()), test, methods);
        }
        return host;
    }

    private TestHost hostOfPlans(PlansDescriptor plans) throws Throwable {
        hasCheckedOptions = true;
        if (host != null && !isHostOfPlans) {
            host.close();
            host = null;
        }
        if (host == null) {
            isHostOfPlans = true;
            host = TestHosts.open(HOST_OF_PLANS, DetsimEngine.parameters(request.getConfigurationParameters()),
                    plans.testClass(), methods);
        }
        return host;
    }

    private void report(TestDescriptor descriptor, Step step) {
        if (isCanceled()) {
            listener.executionSkipped(descriptor, "the run was canceled");
            return;
        }
        ReportedTimes.start(listener, descriptor, ahead.getOrDefault(descriptor, Duration.ZERO));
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
