package dev.detsim.junit.engine;

import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.trial.Surroundings;
import java.util.function.Supplier;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.DiscoveryIssue;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.engine.support.discovery.DiscoveryIssueReporter;
import org.junit.platform.engine.support.discovery.EngineDiscoveryRequestResolver;

/** Runs methods annotated with {@link dev.detsim.junit.Simulation}; the JUnit Platform finds it by {@code EngineEntry}. */
public final class DetsimEngine implements TestEngine {
    private static final EngineDiscoveryRequestResolver<TestDescriptor> RESOLVER =
            EngineDiscoveryRequestResolver.<TestDescriptor>builder()
                    .addClassContainerSelectorResolver(Simulations::isIn)
                    .addSelectorResolver(
                            context -> new SimulationResolver(context.getEngineDescriptor().getUniqueId(),
                                    context.getClassNameFilter(), context.getIssueReporter()))
                    .addTestDescriptorVisitor(_ -> TestDescriptor::prune)
                    .build();

    private final Supplier<Surroundings> surroundings;

    /** The engine as the platform finds it. */
    public DetsimEngine() {
        this(ReplayMain::surroundings);
    }

    DetsimEngine(Supplier<Surroundings> surroundings) {
        this.surroundings = surroundings;
    }

    @Override
    public String getId() {
        return "detsim";
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        var engine = new EngineDescriptor(id, "detsim");
        var issues = DiscoveryIssueReporter.deduplicating(
                DiscoveryIssueReporter.forwarding(request.getDiscoveryListener(), id));
        RESOLVER.resolve(request, engine, issues);
        var around = surroundings.get();
        var knobs = knobs(request.getConfigurationParameters(), around);
        if (!engine.getChildren().isEmpty() || knobs.isForOrdinaryTests()) {
            report(knobs, around, issues);
        } else {
            warn(knobs, issues);
        }
        return engine;
    }

    @Override
    public void execute(ExecutionRequest request) {
        var around = surroundings.get();
        new Execution(request, around, knobs(request.getConfigurationParameters(), around)).run();
    }

    private static void report(Knobs knobs, Surroundings around, DiscoveryIssueReporter issues) {
        knobs.errors(around::isSetOutside)
                .forEach(text -> issues.reportIssue(DiscoveryIssue.create(DiscoveryIssue.Severity.ERROR, text)));
        warn(knobs, issues);
    }

    private static void warn(Knobs knobs, DiscoveryIssueReporter issues) {
        knobs.unknown()
                .forEach(text -> issues.reportIssue(DiscoveryIssue.create(DiscoveryIssue.Severity.WARNING, text)));
    }

    private static Knobs knobs(ConfigurationParameters parameters, Surroundings around) {
        return around.options(parameters::get, parameters.keySet());
    }
}
