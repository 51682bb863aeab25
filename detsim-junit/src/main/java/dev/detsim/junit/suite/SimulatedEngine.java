package dev.detsim.junit.suite;

import java.util.Optional;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;

/** Takes the place of any test engine in the build's launcher. The engine still discovers its tests, but an {@link EngineRun} executes them. */
record SimulatedEngine(TestEngine engine, Suites suites) implements TestEngine {
    @Override
    public String getId() {
        return engine.getId();
    }

    @Override
    public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
        var root = engine.discover(request, id);
        suites.add(engine, root);
        return root;
    }

    @Override
    public void execute(ExecutionRequest request) {
        suites.runOf(request.getRootTestDescriptor()).execute(request);
    }

    @Override
    public Optional<String> getGroupId() {
        return engine.getGroupId();
    }

    @Override
    public Optional<String> getArtifactId() {
        return engine.getArtifactId();
    }

    @Override
    public Optional<String> getVersion() {
        return engine.getVersion();
    }
}
