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
 * Runs a project's tests in a simulation, without changes to its build. The goal compiles the tests, then runs them with the project's
 * Surefire configuration plus detsim's agent and modules. Set options as properties, for example {@code -Ddetsim.seeds=100}.
 */
@Mojo(name = "test", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_TEST_CLASSES)
public final class TestMojo extends WorldsMojo {
    /** For Maven, whose components run other plugins, resolve libraries and find JDKs. */
    @Inject
    public TestMojo(BuildPluginManager plugins, RepositorySystem repositories, ToolchainManager toolchains) {
        super(List.of(Runner.SUREFIRE), plugins, repositories, toolchains);
    }
}
