package dev.detsim.maven;

import java.util.List;
import javax.inject.Inject;
import org.apache.maven.plugin.BuildPluginManager;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.toolchain.ToolchainManager;
import org.eclipse.aether.RepositorySystem;

/**
 * Runs a project's integration tests in a simulation. The goal compiles the tests, then runs them with the project's Failsafe
 * executions, and its Surefire executions of later phases than {@code test}, plus detsim's agent and modules. It packages nothing
 * and starts no servers, because simulated tests cannot reach them.
 */
@Mojo(name = "integration-test", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_TEST_CLASSES)
public final class IntegrationTestMojo extends WorldsMojo {
    /** For Maven, whose components run other plugins, resolve libraries and find JDKs. */
    @Inject
    public IntegrationTestMojo(BuildPluginManager plugins, RepositorySystem repositories, ToolchainManager toolchains) {
        super(List.of(Runner.LATE_SUREFIRE, Runner.FAILSAFE), plugins, repositories, toolchains);
    }
}
