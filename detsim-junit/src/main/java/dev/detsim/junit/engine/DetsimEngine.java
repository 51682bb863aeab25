package dev.detsim.junit.engine;

import dev.detsim.junit.extension.Requirements;
import dev.detsim.runner.common.plugin.StoredOptions;
import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.runner.jvm.launch.TestHosts;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;

/** Runs {@link dev.detsim.junit.Simulation} tests. It discovers them in this JVM, and runs them through a {@link TestHost}. */
public final class DetsimEngine implements TestEngine {
    private static final String HOST = "dev.detsim.junit.host.SimulationHost";

    private final Hosts hosts;

    /** Opens the host for a test run. */
    @FunctionalInterface
    interface Hosts {
        /** Without a test class, the host only checks the options. */
        TestHost open(Map<String, String> parameters, Optional<Class<?>> test, List<Method> selected) throws Throwable;
    }

    /** Creates the engine as the JUnit Platform finds it. */
    public DetsimEngine() {
        this((parameters, test, selected) -> test.isPresent() ? TestHosts.open(HOST, parameters, test.get(), selected)
                : TestHost.create(HOST, parameters));
    }

    DetsimEngine(Hosts hosts) {
        this.hosts = hosts;
    }

    @Override
    public String getId() {
        return "detsim";
    }

    @Override
    public Optional<String> getGroupId() {
        return Optional.of("dev.detsim");
    }

    @Override
    public Optional<String> getArtifactId() {
        return Optional.of("detsim-junit");
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        var engine = new EngineDescriptor(id, "detsim");
        // Before JUnit 5.6, Jupiter fails the simulations itself, through the extension on @Simulation.
        if (Requirements.hasClass("org.junit.platform.engine.discovery.NestedClassSelector")) {
            SimulationResolver.discover(request, engine);
        }
        return engine;
    }

    @Override
    public void execute(ExecutionRequest request) {
        new Execution(request, hosts).run();
    }

    /** Returns all configuration parameters. */
    public static Map<String, String> parameters(ConfigurationParameters parameters) {
        var values = new TreeMap<String, String>();
        var stored = new TreeMap<String, String>();
        parameters.keySet().forEach(key -> parameters.get(key)
                .ifPresent(value -> (value.equals(System.getProperty(key)) ? values : stored).put(key, value)));
        StoredOptions.upgrade(stored).forEach(values::putIfAbsent);
        return values;
    }
}
