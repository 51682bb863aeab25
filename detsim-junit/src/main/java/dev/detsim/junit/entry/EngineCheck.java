package dev.detsim.junit.entry;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.engine.DetsimEngine;
import dev.detsim.junit.engine.SimulationFilter;
import dev.detsim.junit.engine.SkipOption;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.jvm.launch.GradleWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Fails a test run that selects simulations but leaves out detsim's engine. As a filter, it only looks into suites. */
public final class EngineCheck implements PostDiscoveryFilter {
    private static final UniqueId DETSIM = UniqueId.forEngine("detsim");
    private static final UniqueId SUITES = UniqueId.forEngine("junit-platform-suite");
    private static final String IN_BUILD = """
            the test engine [detsim] is excluded, so the simulation [%s] cannot run: expected "detsim" among the \
            build's engines. Add it to includeEngines or includeJUnit5Engines, or remove it from the excluded engines. \
            To skip simulations on purpose, set detsim.skip=true.""";
    private static final String IN_SUITE = """
            the test engine [detsim] is excluded from a @Suite, so the simulation [%s] cannot run: expected "detsim" \
            among the suite's engines. Add it to @IncludeEngines, or remove it from @ExcludeEngines. To skip \
            simulations on purpose, set detsim.skip=true for the build.""";
    private static final ThreadLocal<State> STATE = new ThreadLocal<>();
    /** Collected for a whole session, because Surefire discovers each class several times. */
    private static final Set<String> SKIPPED = new ConcurrentSkipListSet<>();

    /** One discovery: its request, the engines that took part, and the simulations that suites cannot run. */
    private record State(LauncherDiscoveryRequest request, List<UniqueId> engines, List<String> inSuites) {
    }

    /** A suite's own request is not visible. Its tree is complete only while the filters are at the root. */
    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        var state = STATE.get();
        if (state != null && descriptor.getUniqueId().equals(SUITES)
                && state.request.getSelectorsByType(UniqueIdSelector.class).isEmpty()) {
            state.inSuites.addAll(selected(state.request, descriptor.getDescendants().stream()
                    .filter(test -> SimulationFilter.isSimulation(test) && !isBesideDetsim(test))));
        }
        return FilterResult.included("detsim excludes nothing");
    }

    private static boolean isBesideDetsim(TestDescriptor node) {
        var parent = node.getParent().orElseThrow();
        return node.getUniqueId().getLastSegment().getType().equals("engine")
                ? parent.getChildren().stream()
                        .anyMatch(engine -> engine.getUniqueId().getLastSegment().equals(DETSIM.getLastSegment()))
                : isBesideDetsim(parent);
    }

    /** Returns the names of the test methods that the request's filters, such as those for tags, accept. */
    private static List<String> selected(LauncherDiscoveryRequest request, Stream<? extends TestDescriptor> tests) {
        return tests.filter(test -> request.getPostDiscoveryFilters().stream()
                .allMatch(filter -> filter.apply(test).included())).map(TestDescriptor::getSource)
                .flatMap(Optional::stream).filter(MethodSource.class::isInstance).map(MethodSource.class::cast)
                .map(method -> "%s.%s(%s)".formatted(method.getClassName(), method.getMethodName(),
                        method.getMethodParameterTypes()))
                .toList();
    }

    /** A class of its own, because JUnit 5.7 loads the filter but lacks this interface. */
    public static final class Discovery implements LauncherDiscoveryListener {
        @Override
        public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
            STATE.set(new State(request, new ArrayList<>(), new ArrayList<>()));
        }

        @Override
        public void engineDiscoveryStarted(UniqueId engine) {
            Optional.ofNullable(STATE.get()).ifPresent(state -> state.engines.add(engine));
        }

        @Override
        public void launcherDiscoveryFinished(LauncherDiscoveryRequest request) {
            var state = STATE.get();
            STATE.remove();
            if (state == null) {
                return;
            }
            if (state.engines.equals(List.of(DETSIM)) && !Requirements.hasClass("org.junit.jupiter.api.Test")) {
                OtherFrameworks.check(request);
            }
            reject(request, state.inSuites, IN_SUITE);
            if (!state.engines.contains(DETSIM) && !leavesTestsToSuites(state.engines)) {
                var found = new DetsimEngine().discover(request, DETSIM).getDescendants();
                reject(request, selected(request, found.stream()), IN_BUILD);
            }
        }

        /** A build includes only the suite engine so that the tests of its suites do not run twice. */
        private static boolean leavesTestsToSuites(List<UniqueId> engines) {
            return engines.contains(SUITES) && Stream.of("junit-jupiter", "jqwik").map(UniqueId::forEngine)
                    .noneMatch(engines::contains);
        }

        private static void reject(LauncherDiscoveryRequest request, List<String> simulations, String message) {
            if (!simulations.isEmpty() && !SkipOption.isOn(request.getConfigurationParameters())) {
                var error = new AgentException(message.formatted(simulations.get(0)));
                GradleWorker.showFailure(error);
                throw error;
            }
            SKIPPED.addAll(simulations);
        }
    }

    /** A class of its own, because JUnit 5.7 loads the filter but lacks this interface. */
    public static final class End implements LauncherSessionListener {
        @Override
        public void launcherSessionClosed(LauncherSession session) {
            SkipOption.print(SKIPPED.size());
            SKIPPED.clear();
        }
    }
}
