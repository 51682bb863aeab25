package dev.detsim.maven;

import java.util.List;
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
        var wanted = RepositoryUtils.toArtifact(artifact).setVersion(version).setFile(null);
        var request = new ArtifactRequest(wanted, session.getCurrentProject().getRemoteProjectRepositories(), null);
        try {
            var found = RepositoryUtils.toArtifact(
                    repositories.resolveArtifact(session.getRepositorySession(), request).getArtifact());
            found.setScope(artifact.getScope());
            return found;
        } catch (ArtifactResolutionException none) {
            throw new MojoExecutionException(
                    """
                            detsim needs [%s] instead of the project's version [%s], but Maven cannot resolve it. Check \
                            your repositories and offline mode. Cause: %s"""
                            .formatted(
                                    wanted, artifact.getVersion(), none.getMessage()),
                    none);
        }
    }

    /** Returns a library and its runtime dependencies, in test scope. */
    List<Artifact> withDependencies(String coordinates) throws DependencyResolutionException {
        // Without the properties of the type, Maven leaves the library itself off the class path.
        var jar = session.getRepositorySession().getArtifactTypeRegistry().get("jar");
        var library = new Dependency(new DefaultArtifact(coordinates, jar.getProperties()), "runtime");
        var collection = new CollectRequest(List.of(library), null,
                session.getCurrentProject().getRemoteProjectRepositories());
        var found = repositories
                .resolveDependencies(session.getRepositorySession(), new DependencyRequest(collection, null))
                .getArtifactResults().stream().map(result -> RepositoryUtils.toArtifact(result.getArtifact())).toList();
        found.forEach(artifact -> artifact.setScope(Artifact.SCOPE_TEST));
        return found;
    }
}
