package dev.detsim.maven;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/** A plugin of Maven's that runs tests, and the phases in which it does so. */
enum Runner {
    /** Unit tests. */
    SUREFIRE("maven-surefire-plugin", "test", Optional.empty()),
    /** Integration tests that a build runs with Surefire, in a later phase than {@code test}. */
    LATE_SUREFIRE("maven-surefire-plugin", "test", Optional.empty()),
    /** Integration tests, whose failures are another goal's business: servers are to be stopped before. */
    FAILSAFE("maven-failsafe-plugin", "integration-test", Optional.of("verify"));

    /** The first that runs tests of JUnit 4 by the same platform as others, and that detsim has been tried with. */
    private static final String OLDEST = "3.6.1";
    /** Its own modules and those of JUnit: the run has others. */
    private static final String SUREFIRES = "org.apache.maven.surefire";

    /** Builds bind integration tests to any of these phases. */
    private static final String INTEGRATION_PHASES = "(prepare-)?package|(pre-|post-)?integration-test|verify";
    /** Builds switch an execution off with any other name, such as {@code none}. */
    private static final String ALL_PHASES = "test|" + INTEGRATION_PHASES + "|install|deploy";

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
        return this == FAILSAFE ? "failsafe." : "surefire.";
    }

    /** The configuration for the tests of {@code -Dtest}, which Surefire reads itself, and Failsafe by another name. */
    Xpp3Dom only(@Nullable String tests, Xpp3Dom configuration) {
        return tests == null || this != FAILSAFE ? configuration
                : Xpp3Dom.mergeXpp3Dom(Dom.of("configuration", Dom.leaf("test", tests)), configuration);
    }

    /** How a project runs such tests. */
    List<TestExecution> executions(MavenProject project) {
        return switch (this) {
            case SUREFIRE -> TestExecution.of(own(project), goal, "test");
            case LATE_SUREFIRE -> without(TestExecution.of(own(project), goal, INTEGRATION_PHASES),
                    SUREFIRE.executions(project));
            case FAILSAFE -> TestExecution.of(own(project), goal, "test|" + INTEGRATION_PHASES);
        };
    }

    /** Returns a warning for each execution that the build binds to a phase which no goal of detsim takes. */
    List<String> leftOut(MavenProject project) {
        var taken = Stream.of(values()).filter(runner -> runner.plugin.equals(plugin))
                .flatMap(runner -> runner.executions(project).stream()).toList();
        return without(TestExecution.of(own(project), goal, ALL_PHASES), taken).stream()
                .map(run -> describe(run) + " is not simulated, because of its phase. Bind it to an earlier phase than"
                        + " [install], or select its tests with -Dtest")
                .toList();
    }

    /** Returns the directory of an execution's reports. */
    Path reports(MavenProject project, TestExecution run, Expressions expressions) throws MojoExecutionException {
        String own = expressions.text(Dom.value(run.configuration(), "reportsDirectory").orElse(""));
        return own.isEmpty() ? Path.of(project.getBuild().getDirectory(), prefix().replace(".", "-reports"))
                : project.getBasedir().toPath().resolve(own);
    }

    /** Returns the subject of a sentence about an execution. */
    String describe(TestExecution run) {
        return "The execution [" + run.id() + "] of " + plugin;
    }

    private static List<TestExecution> without(List<TestExecution> all, List<TestExecution> others) {
        return all.stream().filter(run -> others.stream().noneMatch(other -> other.id().equals(run.id()))).toList();
    }

    /** Returns whether the project's own version of the plugin is older than 3.6, which selects tests in another way. */
    boolean isBefore36(MavenProject project) {
        var own = own(project);
        return own == null || String.valueOf(own.getVersion()).matches("2\\..*|3\\.[0-5]\\..*");
    }

    /** Returns whether the project's version of the plugin has the parameter {@code skipTests}, which Failsafe 3.6 has dropped. */
    boolean hasSkipTests(MavenProject project) {
        return this != FAILSAFE || isBefore36(project);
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
