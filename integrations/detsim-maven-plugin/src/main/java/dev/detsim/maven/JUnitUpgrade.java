package dev.detsim.maven;

import java.util.HashMap;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.Set;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;
import org.eclipse.aether.resolution.DependencyResolutionException;

/** Keeps a project from noticing that its tests run on JUnit 6. */
final class JUnitUpgrade {
    private JUnitUpgrade() {
    }

    /** Returns the configuration parameters that turn off what is newer than the project's own JUnit, and the warnings about it. */
    static Map<String, String> settings(Set<Artifact> project) {
        var settings = new HashMap<String, String>();
        if (isOlder(project, "junit-vintage-engine", "6")) {
            settings.put("junit.vintage.discovery.issue.reporting.enabled", "false");
        }
        if (isOlder(project, "junit-jupiter-api", "5.13")) {
            settings.put("junit.jupiter.extensions.store.close.autocloseable.enabled", "false");
        }
        return settings;
    }

    private static boolean isOlder(Set<Artifact> project, String library, String version) {
        return project.stream().filter(artifact -> artifact.getArtifactId().equals(library))
                .allMatch(artifact -> TestClassPath.isOlder(artifact, version));
    }

    /** Returns JVM options in which a JaCoCo agent that cannot read JUnit 6 is replaced by a newer one. */
    static String withWorkingJacoco(String options, Libraries libraries, Log log) throws MojoExecutionException {
        if (!ArgLine.hasOldJacoco(options)) {
            return options;
        }
        String version = ResourceBundle.getBundle("dev.detsim.maven.versions").getString("jacoco");
        try {
            var agent = libraries.withDependencies("org.jacoco:org.jacoco.agent:jar:runtime:" + version).get(0);
            log.info("Upgraded for this run only: JaCoCo's agent " + version);
            return ArgLine.withJacoco(options, agent.getFile().getAbsolutePath());
        } catch (DependencyResolutionException e) {
            throw new MojoExecutionException(
                    """
                            The project's JaCoCo agent is too old for JUnit 6, and Maven cannot resolve version [%s]. Check your \
                            repositories and offline mode, or add -Djacoco.skip. Cause: %s"""
                            .formatted(version, e.getMessage()),
                    e);
        }
    }
}
