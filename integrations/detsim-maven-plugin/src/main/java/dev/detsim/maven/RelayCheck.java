package dev.detsim.maven;

import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.common.plugin.RelayJvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Applies {@link RelayJvm} to an execution of Surefire or Failsafe.
 *
 * @param project       the project with its own dependencies, without those that detsim adds
 * @param configuration the execution's configuration
 */
record RelayCheck(Runner runner, MavenProject project, Xpp3Dom configuration, Expressions expressions) {
    /** Returns whether the test JVM can do without the agent. The options do not have the agent. */
    boolean suffices(String argLine, Properties user, Map<String, String> environment) throws MojoExecutionException {
        var options = new OptionValues(List.of(OptionValues.texts(user), ArgLine.properties(argLine), environment));
        return !isDebugged() && !hasOtherClassPath()
                && RelayJvm.suffices(ArgLine.split(argLine).toList(), environment, options, classPath());
    }

    private boolean isDebugged() throws MojoExecutionException {
        return !expressions.value(configuration, "debugForkedProcess", "maven." + runner.prefix() + "debug").isEmpty();
    }

    /** Returns whether Surefire resolves further libraries, which may be engines, or loads the tests by itself. */
    private boolean hasOtherClassPath() throws MojoExecutionException {
        return !runner.of(project).getDependencies().isEmpty()
                || configuration.getChild("additionalClasspathDependencies") != null
                || expressions.value(configuration, "useSystemClassLoader", runner.prefix() + "useSystemClassLoader")
                        .equals("false");
    }

    private List<Path> classPath() throws MojoExecutionException {
        var entries = new ArrayList<>(
                List.of(project.getBuild().getTestOutputDirectory(), project.getBuild().getOutputDirectory()));
        for (String parameter : List.of("testClassesDirectory", "classesDirectory")) {
            entries.add(expressions.text(Dom.value(configuration, parameter).orElse("")));
        }
        for (String element : expressions.list(configuration, "additionalClasspathElements",
                "maven.test.additionalClasspath")) {
            entries.addAll(List.of(expressions.text(element).split(",", -1)));
        }
        project.getArtifacts().stream().filter(artifact -> artifact.getArtifactHandler().isAddedToClasspath())
                .forEach(artifact -> entries.add(String.valueOf(artifact.getFile())));
        return entries.stream().map(String::strip).filter(entry -> !entry.isEmpty()).distinct()
                .map(project.getBasedir().toPath()::resolve).toList();
    }
}
