package dev.detsim.maven;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** A plugin of Maven's that runs tests, in the phase of the same name as its goal. */
enum Runner {
    /** Unit tests. */
    SUREFIRE("maven-surefire-plugin", "test", Optional.empty()),
    /** Integration tests, whose failures are another goal's business: servers are to be stopped before. */
    FAILSAFE("maven-failsafe-plugin", "integration-test", Optional.of("verify"));

    /** The first that runs tests of JUnit 4 by the same platform as others, and that detsim has been tried with. */
    private static final String OLDEST = "3.6.1";
    /** Its own modules and those of JUnit: the run has others. */
    private static final String SUREFIRES = "org.apache.maven.surefire";

    /** Builds bind Failsafe to any of these phases. */
    private static final String FAILSAFE_PHASES = "test|package|(pre-|post-)?integration-test|verify";

    /** Builds switch an execution off with any other name, such as {@code none}. */
    private static final String LATER_PHASES = FAILSAFE_PHASES + "|prepare-package|install|deploy";

    private final String plugin;
    private final String goal;
    private final Optional<String> verdict;

    Runner(String plugin, String goal, Optional<String> verdict) {
        this.plugin = plugin;
        this.goal = goal;
        this.verdict = verdict;
    }

    String goal() {
        return goal;
    }

    /** The goal that fails the build by what has failed; empty if the first does so itself. */
    Optional<String> verdict() {
        return verdict;
    }

    /** What the names of its properties begin with. */
    String prefix() {
        return name().toLowerCase(Locale.ROOT) + ".";
    }

    /** The configuration for the tests of {@code -Dtest}, which Surefire reads itself, and Failsafe by another name. */
    Xpp3Dom only(@Nullable String tests, Xpp3Dom configuration) {
        return tests == null || this == SUREFIRE ? configuration
                : Xpp3Dom.mergeXpp3Dom(Dom.of("configuration", Dom.leaf("test", tests)), configuration);
    }

    /** How a project runs such tests. */
    List<TestExecution> executions(MavenProject project) {
        return TestExecution.of(own(project), goal, this == SUREFIRE ? goal : FAILSAFE_PHASES);
    }

    /** Returns a warning for each execution that the build binds to a phase which this runner does not take. */
    List<String> leftOut(MavenProject project) {
        var taken = executions(project).stream().map(TestExecution::id).toList();
        return TestExecution.of(own(project), goal, LATER_PHASES).stream().map(TestExecution::id)
                .filter(id -> !taken.contains(id))
                .map(id -> ("The execution [%s] of %s is not simulated, because of its phase. To simulate its tests, bind it"
                        + " to the phase [%s], or select them with -Dtest").formatted(id, plugin, goal))
                .toList();
    }

    /** Returns whether the project's version of the plugin has the parameter {@code skipTests}, which Failsafe 3.6 has dropped. */
    boolean hasSkipTests(MavenProject project) {
        var own = own(project);
        return this == SUREFIRE || own == null || String.valueOf(own.getVersion()).matches("2\\..*|3\\.[0-5]\\..*");
    }

    private @Nullable Plugin own(MavenProject project) {
        return project.getPlugin("org.apache.maven.plugins:" + plugin);
    }

    /** The plugin in a version that knows today's JUnit, with what the project has added to it. */
    Plugin of(MavenProject project) {
        var run = OtherPlugins.plugin(plugin, OLDEST);
        var own = own(project);
        if (own != null) {
            run.setVersion(isNewer(own.getVersion()) ? own.getVersion() : OLDEST);
            run.setDependencies(own.getDependencies().stream().filter(Runner::isKept).toList());
        }
        return run;
    }

    private static boolean isNewer(@Nullable String version) {
        return version != null && new ComparableVersion(version).compareTo(new ComparableVersion(OLDEST)) > 0;
    }

    private static boolean isKept(Dependency dependency) {
        return !dependency.getGroupId().equals(SUREFIRES)
                && !dependency.getGroupId().matches("org\\.junit\\.(jupiter|platform|vintage)");
    }

    @Override
    public String toString() {
        return plugin;
    }
}
