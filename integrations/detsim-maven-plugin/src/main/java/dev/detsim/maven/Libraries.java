package dev.detsim.maven;

import org.apache.maven.RepositoryUtils;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecutionException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;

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
}
