package dev.detsim.junit.entry;

import dev.detsim.agent.AgentException;
import dev.detsim.junit.engine.FailingDescriptor;
import dev.detsim.junit.engine.KeptPlans;
import dev.detsim.junit.extension.Requirements;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Fails a replay that finds no test: a build tool that is asked for a name which is not there any more says that all is well, and so would
 * the failing seed seem mended. It excludes nothing, and adds the {@link KeptPlans} of plain tests.
 */
public final class ReplayEntry implements PostDiscoveryFilter {
    private static final String REPLAY = "seed|plan";
    private static final String NOTHING =
            """
                    detsim.seed or detsim.plan is set, but none of the selected tests runs in a simulation: expected the \
                    name of an existing test, as in the reproduce: line of a report. For a plain JUnit test, also set \
                    -Ddetsim.all=true.""";
    private static final ThreadLocal<List<TestDescriptor>> ENGINES = ThreadLocal.withInitial(ArrayList::new);
    private static final AtomicBoolean ASKED = new AtomicBoolean();
    private static final AtomicBoolean FOUND = new AtomicBoolean();

    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        if (descriptor.isRoot()) {
            ENGINES.get().add(descriptor);
        }
        return FilterResult.included("detsim excludes nothing");
    }

    /** A class of its own, because JUnit 5.7 loads the filter but lacks this interface. */
    public static final class Discovery implements LauncherDiscoveryListener {
        /** A launcher that has the filter but not this listener leaves its engines behind. */
        @Override
        public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
            ENGINES.remove();
        }

        /** Filters have been applied by now. */
        @Override
        public void launcherDiscoveryFinished(LauncherDiscoveryRequest request) {
            var areOrdinaryIn = SuiteEntry.simulatesPlainTests(request);
            if (!areOrdinaryIn && Requirements.missing().isEmpty()) {
                ENGINES.get().stream().filter(ReplayEntry::isOurs)
                        .forEach(detsim -> KeptPlans.add(request, detsim, ENGINES.get()));
            }
            if (SuiteEntry.isSet(request, REPLAY)) {
                look(request, ENGINES.get().stream().filter(TestDescriptor::containsTests)
                        .anyMatch(engine -> areOrdinaryIn || isOurs(engine)));
            }
            ENGINES.remove();
        }
    }

    /**
     * Surefire and Failsafe tell by a property that tests were named, discover each class by itself before they run any, and print what is
     * thrown at the end. Gradle filters by a class of its own, tags by lambdas of JUnit's; it discovers once, and prints what tests fail with.
     */
    private static void look(LauncherDiscoveryRequest request, boolean isFound) {
        if (Stream.of("test", "it.test").anyMatch(System.getProperties()::containsKey)) {
            ASKED.set(true);
            FOUND.compareAndSet(false, isFound);
        } else if (!isFound && request.getPostDiscoveryFilters().stream().anyMatch(one -> !one.getClass().isHidden())) {
            ENGINES.get().stream().filter(ReplayEntry::isOurs)
                    .forEach(engine -> engine.addChild(new FailingDescriptor(engine, NOTHING)));
        }
    }

    private static boolean isOurs(TestDescriptor engine) {
        return engine.getUniqueId().toString().equals("[engine:detsim]");
    }

    /** A class of its own, because JUnit 5.7 loads the filter but lacks this interface. */
    public static final class End implements LauncherSessionListener {
        @Override
        public void launcherSessionClosed(LauncherSession session) {
            if (ASKED.getAndSet(false) & !FOUND.getAndSet(false)) {
                throw new AgentException(NOTHING);
            }
        }
    }
}
