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

/** Downloads all that the other goals need for this project, so that they can run offline. It compiles and finds the tests, and runs none. */
@Mojo(name = "go-offline", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
@Execute(phase = LifecyclePhase.PROCESS_TEST_CLASSES)
public final class GoOfflineMojo extends WorldsMojo {
    /** For Maven, whose components run other plugins, resolve libraries and find JDKs. */
    @Inject
    public GoOfflineMojo(BuildPluginManager plugins, RepositorySystem repositories, ToolchainManager toolchains) {
        super(List.of(Runner.values()), plugins, repositories, toolchains);
    }

    @Override
    boolean isDryRun() {
        return true;
    }
}
