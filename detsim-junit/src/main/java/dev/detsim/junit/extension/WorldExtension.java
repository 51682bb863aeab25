package dev.detsim.junit.extension;

import dev.detsim.Sim;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.Containers;
import dev.detsim.runner.run.Refusals;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;

/** Connects Jupiter to the simulation that it runs in. For a plain test under {@code detsim.all}, it only reports the moment of failure, and shared resources. */
public final class WorldExtension
        implements
            TestExecutionExceptionHandler,
            LifecycleMethodExecutionExceptionHandler,
            BeforeTestExecutionCallback,
            AfterTestExecutionCallback,
            AfterAllCallback,
            ParameterResolver,
            ExecutionCondition {
    /** The configuration parameter that Jupiter has in every world. */
    public static final String WORLD = "detsim-world";
    /** The configuration parameter that Jupiter has when it runs a {@code @Simulation} test. */
    public static final String SIMULATION = "detsim-simulation";
    /** The configuration parameter that makes Jupiter report each invocation as skipped, instead of running it. */
    public static final String LIST = "detsim-list";

    /** Returns whether a unique ID names one call of a test method. */
    public static boolean isInvocation(String id) {
        return Set.of("method", "test-factory", "test-template-invocation")
                .contains(UniqueId.parse(id).getLastSegment().getType());
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw failing(context, thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw failing(context, thrown);
    }

    private static Throwable failing(ExtensionContext context, Throwable thrown) {
        if (isSimulation(context) && Aborts.isAbort(thrown)) {
            Worlds.beforeTeardown(); // A failed assumption must not hide a violation in the same step.
        }
        if (context.getConfigurationParameter(WORLD).isPresent()) {
            Worlds.failing(Aborts.isAbort(thrown) && !(thrown instanceof TestAbortedException)
                    ? Aborts.normalize(thrown) : thrown);
        }
        return thrown;
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
        if (context.getConfigurationParameter(LIST).isPresent()) {
            throw new TestAbortedException("only listed"); // The project has deactivated this extension's condition.
        }
        if (isSimulation(context)) {
            Worlds.testStarts();
        } else if (context.getConfigurationParameter(WORLD).isPresent()) {
            if (Refusals.isBuiltByQuarkus(context.getRequiredTestClass())) {
                Worlds.testStarts(); // The application's start has used up the delays and preemptions.
            } else {
                Worlds.containers().ifPresent(Containers::enterTest);
            }
        }
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (isSimulation(context) && context.getExecutionException().isEmpty()) {
            Worlds.beforeTeardown();
        }
        if (context.getConfigurationParameter(WORLD).isPresent()) {
            Worlds.containers().ifPresent(Containers::leaveTest);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getConfigurationParameter(WORLD).isPresent() && !isSimulation(context)
                && SharedResources.exist(context)) {
            Worlds.count(CounterNames.SHARED_RESOURCES);
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return isSimulation(context) && parameter.getParameter().getType() == Sim.class
                && parameter.getParameter().getAnnotations().length == 0;
    }

    @Override
    public Sim resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return RunningTest.sim().orElseThrow();
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return context.getConfigurationParameter(LIST).isPresent() && isInvocation(context.getUniqueId())
                ? ConditionEvaluationResult.disabled("only listed") : ConditionEvaluationResult.enabled("not listing");
    }

    private static boolean isSimulation(ExtensionContext context) {
        return context.getConfigurationParameter(SIMULATION).isPresent();
    }
}
