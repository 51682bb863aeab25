package dev.detsim.maven;

import dev.detsim.runner.common.plugin.Library;
import java.util.List;
import java.util.Optional;
import org.apache.maven.RepositoryUtils;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecutionException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;

/** Libraries from where the current project has its own. */
record Libraries(MavenSession session, RepositorySystem repositories) implements TestClassPath.Releases {
    @Override
    public Artifact get(Artifact artifact, String version) throws MojoExecutionException {
        return resolve(RepositoryUtils.toArtifact(artifact).setVersion(version).setFile(null), artifact.getScope(),
                "instead of the project's version [" + artifact.getVersion() + "]");
    }

    @Override
    public Artifact get(Library library) throws MojoExecutionException {
        return resolve(jar(library.toString()), Artifact.SCOPE_TEST, "to run the project's tests");
    }

    @Override
    public Optional<Artifact> find(Library library) {
        try {
            return Optional.of(get(library));
        } catch (MojoExecutionException e) {
            return Optional.empty();
        }
    }

    /** Returns JaCoCo's agent in a version that replaces the project's {@code own}. */
    Artifact jacocoAgent(String own, String version) throws MojoExecutionException {
        return resolve(jar("org.jacoco:org.jacoco.agent:jar:runtime:" + version), Artifact.SCOPE_TEST,
                "instead of the project's version [" + own + "], unless you add -Djacoco.skip");
    }

    private Artifact resolve(org.eclipse.aether.artifact.Artifact wanted, String scope, String purpose)
            throws MojoExecutionException {
        var request = new ArtifactRequest(wanted, session.getCurrentProject().getRemoteProjectRepositories(), null);
        try {
            var found = RepositoryUtils.toArtifact(
                    repositories.resolveArtifact(session.getRepositorySession(), request).getArtifact());
            found.setScope(scope);
            return found;
        } catch (ArtifactResolutionException none) {
            throw new MojoExecutionException(
                    "detsim needs [%s] %s, but Maven cannot resolve it. Check your repositories and offline mode. Cause: %s"
                            .formatted(wanted, purpose, none.getMessage()),
                    none);
        }
    }

    /** Without the properties of the type, Maven leaves a library off the class path. */
    private DefaultArtifact jar(String coordinates) {
        return new DefaultArtifact(coordinates,
                session.getRepositorySession().getArtifactTypeRegistry().get("jar").getProperties());
    }

    /** Returns a library and its runtime dependencies, in test scope. */
    List<Artifact> withDependencies(String coordinates) throws DependencyResolutionException {
        var library = new Dependency(jar(coordinates), "runtime");
        var collection = new CollectRequest(List.of(library), null,
                session.getCurrentProject().getRemoteProjectRepositories());
        var found = repositories
                .resolveDependencies(session.getRepositorySession(), new DependencyRequest(collection, null))
                .getArtifactResults().stream().map(result -> RepositoryUtils.toArtifact(result.getArtifact())).toList();
        found.forEach(artifact -> artifact.setScope(Artifact.SCOPE_TEST));
        return found;
    }
}
