package dev.detsim.junit.entry;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.JdkVersion;
import dev.detsim.agent.option.OptionLookup;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.jvm.launch.GradleWorker;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Sees what the JUnit Platform has found, and has the tests of all engines run in worlds where {@code detsim.all} asks for it.
 * It excludes nothing.
 */
public final class SuiteEntry implements PostDiscoveryFilter {
    private static final String SUITES = "dev.detsim.junit.suite.Suites";
    /** The knobs by which ordinary tests run in worlds. */
    private static final String ORDINARY = "all|hunt";
    private static final ThreadLocal<Found> DISCOVERY = new ThreadLocal<>();

    /** The tests that one request has found. */
    public interface Found {
        /** Sees the tests of an engine, before any filter has. */
        void by(TestDescriptor engine);

        /** Is called after all filters have been applied. */
        void filtered();

        /** All of them have ended. */
        void end();
    }

    /** A class of its own, because JUnit 5.7 loads the filter but lacks this interface. */
    public static final class Discovery implements LauncherDiscoveryListener {
        /** Comes before any engine is asked, whose error would hide what is wrong. */
        @Override
        public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
            if (simulatesPlainTests(request)) {
                Requirements.missing().ifPresent(reason -> {
                    throw new AgentException(reason);
                });
                JdkVersion.check(Runtime.version().feature());
                DISCOVERY.set(suites(request));
                End.LAST.set(Optional.of(DISCOVERY.get()));
            }
        }

        @Override
        public void launcherDiscoveryFinished(LauncherDiscoveryRequest request) {
            Optional.ofNullable(DISCOVERY.get()).ifPresent(Found::filtered);
            DISCOVERY.remove();
        }
    }

    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        var found = DISCOVERY.get();
        if (found != null && descriptor.isRoot()) {
            found.by(descriptor);
        }
        return FilterResult.included("detsim excludes nothing");
    }

    /** A class of its own, because JUnit before 5.6 loads this listener but lacks the other interfaces. */
    public static final class End implements TestExecutionListener {
        private static final AtomicReference<Optional<Found>> LAST = new AtomicReference<>(Optional.empty());

        /** Other engines report the failures of plain tests, including those that call {@code SeedSweep}. */
        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            result.getThrowable().filter(thrown -> result.getStatus() == TestExecutionResult.Status.FAILED)
                    .filter(thrown -> LAST.get().isPresent() || thrown.getClass().getName().startsWith("dev.detsim."))
                    .ifPresent(GradleWorker::showFailure);
        }

        @Override
        public void testPlanExecutionFinished(TestPlan all) {
            LAST.getAndSet(Optional.empty()).ifPresent(Found::end);
        }
    }

    /** Returns whether an option may ask for plain tests in worlds. The search of error handling does. */
    static boolean simulatesPlainTests(LauncherDiscoveryRequest request) {
        // The reproduce command of a kept plan has detsim.all. On an older JDK, detsim's engine runs that plan in a child JVM.
        if (!JdkVersion.supports(Runtime.version().feature()) && isSet(request, "plan")) {
            return false;
        }
        return isSet(request, ORDINARY)
                || values(request, "enumerate").anyMatch(value -> value.contains("error-handling"));
    }

    /** Returns whether one of some options is set. Their names have no prefix, and are separated by {@code |}. The engine parses the values. */
    static boolean isSet(LauncherDiscoveryRequest request, String options) {
        return Stream.of(options.split("\\|", -1)).flatMap(option -> values(request, option)).findAny().isPresent();
    }

    private static Stream<String> values(LauncherDiscoveryRequest request, String option) {
        var given = request.getConfigurationParameters();
        var parameters = new HashMap<String, String>();
        if (Requirements.missing().isEmpty()) {
            given.keySet().stream().filter(OptionLookup::hasPrefix)
                    .forEach(name -> parameters.put(name, given.get(name).orElse("")));
        }
        return Stream.<Map<?, ?>>of(parameters, System.getProperties(), System.getenv())
                .flatMap(source -> Stream.ofNullable(OptionLookup.find(source, "detsim." + option)));
    }

    private static Found suites(LauncherDiscoveryRequest request) {
        try {
            return (Found) Class.forName(SUITES).getConstructor(LauncherDiscoveryRequest.class).newInstance(request);
        } catch (InvocationTargetException mistake) {
            throw AgentException.of(mistake.getCause());
        } catch (ReflectiveOperationException e) {
            throw AgentException.of(e);
        }
    }
}
