package dev.detsim.junit.host;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.run.Worlds;
import dev.detsim.junit.extension.Requirements;
import dev.detsim.junit.extension.WorldExtension;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.commons.util.ClassNamePatternFilterUtils;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Starts one test engine inside a world. */
public final class WorldLauncher {
    private static final String ORDER = "junit.jupiter.execution.order.random.seed";
    private static final String DETECTION = "junit.jupiter.extensions.autodetection.";
    private static final String EXTENSIONS = "META-INF/services/org.junit.jupiter.api.extension.Extension";
    private static final boolean HAS_JUPITER = Requirements.hasClass("org.junit.jupiter.engine.JupiterTestEngine");
    /** Before JUnit 5.12, extension detection cannot be limited by a parameter. */
    private static final boolean CAN_LIMIT_DETECTION =
            Requirements.hasClass("org.junit.jupiter.api.extension.PreInterruptCallback");
    /** Tests run in sequence, detsim shows the output of nodes, and discovery issues have been reported outside. */
    private static final Map<String, String> FORCED = Map.of("junit.jupiter.execution.parallel.enabled", "false",
            "junit.vintage.execution.parallel.enabled", "false", "junit.vintage.discovery.issue.reporting.enabled",
            "false",
            "junit.platform.output.capture.stdout", "false", "junit.platform.output.capture.stderr", "false",
            "testng.parallel", "none", "cucumber.execution.parallel.enabled", "false");

    private WorldLauncher() {
    }

    /** Returns a launcher that has only this engine, and no listeners. */
    public static Launcher of(TestEngine engine) {
        return LauncherFactory.create(config(engine).build());
    }

    /** Returns such a launcher for running tests, with the listeners that fill the session's store. */
    public static Launcher withSession(TestEngine engine) {
        return LauncherFactory.create(sessionConfig(engine, false));
    }

    /** Opens a session of such a launcher. */
    public static LauncherSession openSession(TestEngine engine) {
        return LauncherFactory.openSession(sessionConfig(engine, false));
    }

    /** Returns a launcher that also has all session listeners that the project has written. */
    public static Launcher withOwnListeners(TestEngine engine) {
        return LauncherFactory.create(sessionConfig(engine, true));
    }

    private static LauncherConfig sessionConfig(TestEngine engine, boolean withOwn) {
        return config(engine).addLauncherSessionListeners(SessionListeners.create(withOwn)).build();
    }

    private static LauncherConfig.Builder config(TestEngine engine) {
        return LauncherConfig.builder().enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .enableTestEngineAutoRegistration(false).enablePostDiscoveryFilterAutoRegistration(false)
                .addTestEngines(engine);
    }

    /** Returns a request with the project's parameters, overridden by {@code more}. */
    public static LauncherDiscoveryRequest request(List<? extends DiscoverySelector> selectors,
            PostDiscoveryFilter filter,
            Map<String, String> own, Map<String, String> more) {
        var parameters = new HashMap<>(own);
        parameters.putAll(FORCED);
        parameters.putAll(more);
        var builder = LauncherDiscoveryRequestBuilder.request();
        if (!own.containsKey(ORDER) && parameters.containsKey(ORDER)) {
            builder.parentConfigurationParameters(new OrderSeed(requireNonNull(parameters.remove(ORDER))));
        }
        return builder.selectors(selectors).filters(filter).configurationParameters(parameters)
                .enableImplicitConfigurationParameters(false).build();
    }

    /** Returns the parameters that plain tests get in a world, whatever their engine. A suite passes them on to its engines. */
    public static Map<String, String> parameters(Map<String, String> own, long seed) {
        var parameters =
                new HashMap<>(Map.of("testng.useDefaultListeners", "false", "cucumber.publish.enabled", "false"));
        if (HAS_JUPITER) {
            parameters.putAll(jupiterParameters(own, seed));
        }
        return parameters;
    }

    /** Returns the parameters that make Jupiter's random orders follow the seed, and register {@link WorldExtension}. */
    public static Map<String, String> jupiterParameters(Map<String, String> own, long seed) {
        var ours = WorldExtension.class.getName();
        return Map.of(ORDER, own.getOrDefault(ORDER, Long.toString(seed)), WorldExtension.WORLD, "true",
                DETECTION + "enabled", "true", DETECTION + "exclude", excluded(own),
                DETECTION + "include", JupiterFeatures.detectsExtensions(own)
                        ? own.getOrDefault(DETECTION + "include", "*") + "," + ours : ours);
    }

    /** Returns the names of the extensions that the project excludes, because its patterns may also match {@link WorldExtension}. */
    private static String excluded(Map<String, String> own) {
        var patterns = own.get(DETECTION + "exclude");
        return patterns == null || !JupiterFeatures.detectsExtensions(own) || !CAN_LIMIT_DETECTION ? ""
                : ServiceLoader.load(Extension.class).stream().map(provider -> provider.type().getName())
                        .filter(ClassNamePatternFilterUtils.includeMatchingClassNames(patterns))
                        .filter(name -> !name.equals(WorldExtension.class.getName())).collect(Collectors.joining(","));
    }

    /** Returns listeners that include {@code listener}, and keep an older Jupiter from detecting extensions that the project does not want. */
    public static TestExecutionListener[] listeners(TestExecutionListener listener, Map<String, String> own) {
        var listeners = new ArrayList<TestExecutionListener>(ForeignClasses.inUse().stream().toList());
        if (!CAN_LIMIT_DETECTION && HAS_JUPITER && !JupiterFeatures.detectsExtensions(own)) {
            listeners.add(new OnlyOurExtension(Worlds.currentThread().getContextClassLoader()));
        }
        listeners.add(listener);
        return listeners.toArray(TestExecutionListener[]::new);
    }

    /** Supplies the seed of Jupiter's random orders, and tells the world when a class uses it. */
    private record OrderSeed(String seed) implements ConfigurationParameters {
        @Override
        public Optional<String> get(String key) {
            if (!key.equals(ORDER)) {
                return Optional.empty();
            }
            Worlds.seedIsUsed();
            return Optional.of(seed);
        }

        @Override
        public Optional<Boolean> getBoolean(String key) {
            return Optional.empty();
        }

        @Override
        public Set<String> keySet() {
            return Collections.emptySet();
        }
    }

    /** The context class loader while Jupiter detects extensions, which it does before it reports that the engine has started. */
    private static final class OnlyOurExtension extends ClassLoader implements TestExecutionListener {
        OnlyOurExtension(ClassLoader parent) {
            super(parent);
        }

        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            Worlds.currentThread().setContextClassLoader(this);
        }

        @Override
        public void executionStarted(TestIdentifier test) {
            switch (test.getUniqueIdObject().getLastSegment().getType()) {
                case "engine" -> Worlds.currentThread().setContextClassLoader(getParent());
                case "suite" -> Worlds.currentThread().setContextClassLoader(this);
                default -> {
                }
            }
        }

        /** The next engine of a suite may be Jupiter. */
        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.getUniqueIdObject().getLastSegment().getType().equals("engine")) {
                Worlds.currentThread().setContextClassLoader(test.getParentId().isPresent() ? this : getParent());
            }
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            var ours = String.valueOf(getResource(WorldExtension.class.getName().replace('.', '/') + ".class"));
            return Collections.enumeration(Collections.list(super.getResources(name)).stream()
                    .filter(url -> !name.equals(EXTENSIONS) || ours.startsWith(url.toString().replace(EXTENSIONS, "")))
                    .toList());
        }
    }
}
