package dev.detsim.maven;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * The class path of a project's tests with detsim on it.
 *
 * @param artifacts all that is on it
 * @param changes   what is not as the project has it, in words
 */
record TestClassPath(Set<Artifact> artifacts, Set<String> changes) {
    /** JUnit 4 and what runs it, for those who have it. */
    private static final Set<String> OLD = Set.of("junit", "org.hamcrest", "org.junit.vintage");

    /** What JUnit has left behind with its fifth version. */
    private static final Set<String> GONE =
            Set.of("junit-platform-runner", "junit-platform-jfr", "junit-platform-suite-commons");

    /** Where other versions of a library come from. */
    @FunctionalInterface
    interface Releases {
        /** The same library in that version. */
        Artifact get(Artifact artifact, String version) throws MojoExecutionException;
    }

    /** What the project has stays; of what both need, the newer version is taken, and for all of its family. */
    static TestClassPath of(Set<Artifact> project, List<Artifact> detsim, Releases releases)
            throws MojoExecutionException {
        var merged = merged(project, detsim).values();
        var path = new TestClassPath(new LinkedHashSet<>(), new TreeSet<>());
        for (var artifact : merged) {
            var wanted = Family.of(artifact).map(family -> family.newest(merged)).orElse(artifact.getVersion());
            if (!isOlder(artifact, wanted)) {
                path.artifacts.add(artifact);
            } else if (!GONE.contains(artifact.getArtifactId())) {
                path.artifacts.add(releases.get(artifact, wanted));
            }
        }
        project.forEach(path::compare);
        return path;
    }

    private static Map<String, Artifact> merged(Set<Artifact> project, List<Artifact> detsim) {
        Map<String, Artifact> all = new LinkedHashMap<>();
        project.forEach(artifact -> all.put(artifact.getDependencyConflictId(), artifact));
        var hasOld = all.containsKey("junit:junit:jar");
        detsim.stream().filter(artifact -> artifact.getFile() != null && !isOfMaven(artifact))
                .filter(artifact -> hasOld || !OLD.contains(artifact.getGroupId()))
                .forEach(artifact -> all.merge(artifact.getDependencyConflictId(), artifact,
                        (own, ours) -> isOlder(own, ours.getVersion()) ? ours : own));
        return all;
    }

    private static boolean isOfMaven(Artifact artifact) {
        return artifact.getGroupId().startsWith("org.apache.maven") || artifact.getGroupId().startsWith("org.codehaus")
                || artifact.getArtifactId().equals("detsim-maven-plugin");
    }

    static boolean isOlder(Artifact artifact, String version) {
        return new ComparableVersion(artifact.getVersion()).compareTo(new ComparableVersion(version)) < 0;
    }

    /** Modules of a family are told as one. */
    private void compare(Artifact own) {
        artifacts.stream().filter(artifact -> artifact.getDependencyConflictId().equals(own.getDependencyConflictId()))
                .filter(artifact -> isOlder(own, artifact.getVersion()))
                .map(artifact -> "%s %s".formatted(
                        Family.of(artifact).map(Family::toString).orElse(artifact.getArtifactId()),
                        artifact.getVersion()))
                .forEach(changes::add);
    }
}
