package dev.detsim.maven;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** What Surefire is told for a run in worlds. */
final class SurefireConfiguration {
    private static final String ADDITIONAL = "additionalClasspathElements";

    private SurefireConfiguration() {
    }

    /** What the project says, but for what would lead out of the worlds: another JDK, and no JVM of its own. Progress and findings have to reach the console. */
    static Xpp3Dom of(Xpp3Dom own, String argLine, Map<String, String> properties, Expressions expressions)
            throws MojoExecutionException {
        var ours = Dom.of("configuration", Dom.leaf("argLine", argLine), Dom.of("systemPropertyVariables", properties),
                Dom.leaf("redirectTestOutputToFile", "false"));
        if (expressions.value(own, "forkCount", "forkCount").strip().matches("[0.]+C?")) {
            ours.addChild(Dom.leaf("forkCount", "1"));
        }
        return Xpp3Dom.mergeXpp3Dom(ours, Dom.without(own, "jvm", "jdkToolchain"));
    }

    /**
     * Keeps detsim's jars on the class path if the execution excludes dependencies. A pattern could match them, and the tests would then run
     * without simulation, or not at all. Surefire does not filter additional elements, and drops their duplicates.
     */
    static Xpp3Dom keeping(List<String> jars, Xpp3Dom own, Expressions expressions) throws MojoExecutionException {
        if (expressions.list(own, "classpathDependencyExcludes", "maven.test.dependency.excludes").isEmpty()) {
            return own;
        }
        var elements = new ArrayList<>(expressions.list(own, ADDITIONAL, "maven.test.additionalClasspath"));
        elements.addAll(jars);
        return Dom.with(own, Dom.leaf(ADDITIONAL, String.join(",", elements)));
    }

    /** Returns the configuration for the flaky-test search or a budget: only a JVM that has all classes can share the time out among them. */
    static Xpp3Dom hunting(Xpp3Dom configuration, Map<String, String> share) {
        return Xpp3Dom.mergeXpp3Dom(Dom.of("configuration", Dom.leaf("forkCount", "1"), Dom.leaf("reuseForks", "true"),
                Dom.of("systemPropertyVariables", share)), configuration);
    }
}
