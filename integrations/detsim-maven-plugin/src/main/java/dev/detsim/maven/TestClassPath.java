package dev.detsim.maven;

import dev.detsim.runner.common.plugin.Library;
import dev.detsim.runner.common.plugin.LibraryChanges;
import dev.detsim.runner.common.plugin.Upgrade;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.artifact.ArtifactUtils;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * The class path of a project's tests with detsim on it.
 *
 * @param artifacts all that is on it
 * @param changes   a description of each library that is not in the project's version
 * @param ownFiles  the jars that are not the project's, each with its counterpart in a plain run, or with an empty string if it has none
 */
record TestClassPath(Set<Artifact> artifacts, Set<String> changes, Map<String, String> ownFiles) {
    /** The source of further libraries. */
    interface Releases {
        /** Returns the same artifact in another version. */
        Artifact get(Artifact artifact, String version) throws MojoExecutionException;

        /** Returns the jar of a library, in test scope. */
        Artifact get(Library library) throws MojoExecutionException;

        /** Returns the jar of a library that the run can do without; empty if it cannot be resolved. */
        Optional<Artifact> find(Library library);
    }

    /** Applies the {@link LibraryChanges} to the project's artifacts, and adds those of detsim. */
    static TestClassPath of(Set<Artifact> project, List<Artifact> detsim, Releases releases)
            throws MojoExecutionException {
        var changes = new LibraryChanges(project.stream().map(TestClassPath::library).toList());
        var replaced = changes.replaced();
        var all = new LinkedHashMap<String, Artifact>();
        for (var own : project) {
            var other = replaced.get(library(own));
            all.put(own.getDependencyConflictId(), other == null ? own : releases.get(own, other.version()));
        }
        for (var library : changes.added()) {
            var artifact = releases.get(library);
            all.put(artifact.getDependencyConflictId(), artifact);
        }
        detsim.stream().filter(TestClassPath::isForTests).map(TestClassPath::inTestScope)
                .forEach(artifact -> all.merge(artifact.getDependencyConflictId(), artifact, TestClassPath::choose));

        var plain = new LinkedHashMap<String, Artifact>();
        changes.addedForOwnJUnit().forEach(library -> releases.find(library)
                .ifPresent(artifact -> plain.put(artifact.getDependencyConflictId(), artifact)));
        var path = new TestClassPath(new LinkedHashSet<>(all.values()), new TreeSet<>(), new TreeMap<>());
        for (var own : project) {
            plain.put(own.getDependencyConflictId(), own);
            path.noteChange(own, all.getOrDefault(own.getDependencyConflictId(), own));
        }
        all.forEach((id, used) -> path.noteFile(used, Optional.ofNullable(plain.get(id))));
        return path;
    }

    /** Returns the files on this class path that belong to detsim's own modules among these artifacts. */
    List<String> filesOfDetsim(List<Artifact> modules) {
        var names = modules.stream().filter(module -> module.getGroupId().equals("dev.detsim"))
                .map(Artifact::getDependencyConflictId).toList();
        return artifacts.stream().filter(artifact -> names.contains(artifact.getDependencyConflictId()))
                .map(artifact -> artifact.getFile().getAbsolutePath()).toList();
    }

    private static Library library(Artifact artifact) {
        return new Library(artifact.getGroupId(), artifact.getArtifactId(), artifact.getBaseVersion());
    }

    /** The plugin's own dependencies include parts of Maven, ASM, and the JUnit for projects that depend on detsim and have none. */
    private static boolean isForTests(Artifact artifact) {
        return artifact.getFile() != null && !Upgrade.JUNIT.covers(library(artifact))
                && !artifact.getGroupId().matches("org\\.(apache\\.maven|codehaus|ow2).*")
                && !artifact.getArtifactId().equals("detsim-maven-plugin");
    }

    /** In another scope, {@code classpathDependencyScopeExclude} would remove detsim, and the tests would run without simulation. */
    private static Artifact inTestScope(Artifact artifact) {
        var copy = ArtifactUtils.copyArtifact(artifact);
        copy.setScope(Artifact.SCOPE_TEST);
        return copy;
    }

    /** Of a library that both need, the newer version wins, unless the table of upgrades has decided. */
    private static Artifact choose(Artifact own, Artifact ours) {
        boolean isOlder =
                new ComparableVersion(own.getVersion()).compareTo(new ComparableVersion(ours.getVersion())) < 0;
        return isOlder && Upgrade.of(library(own)).isEmpty() ? ours : own;
    }

    private void noteChange(Artifact own, Artifact used) {
        if (!library(own).equals(library(used))) {
            changes.add(LibraryChanges.describe(library(own), library(used)));
        }
    }

    private void noteFile(Artifact used, Optional<Artifact> own) {
        if (own.filter(artifact -> library(artifact).equals(library(used))).isEmpty()) {
            ownFiles.put(used.getFile().getAbsolutePath(),
                    own.map(artifact -> artifact.getFile().getAbsolutePath()).orElse(""));
        }
    }
}
