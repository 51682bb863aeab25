package dev.detsim.junit;

import dev.detsim.junit.extension.Requirements;
import dev.detsim.junit.extension.WorldExtension;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Keeps Jupiter from running a simulation as a plain test, in a launcher that has not loaded detsim's filter. */
final class OnlyInSimulation implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Requirements.missing().ifPresent(reason -> {
            throw new IllegalStateException(reason);
        });
        return context.getConfigurationParameter(WorldExtension.SIMULATION).isPresent()
                ? ConditionEvaluationResult.enabled("in a simulation")
                : ConditionEvaluationResult.disabled("only the test engine [detsim] runs @Simulation tests");
    }
}
