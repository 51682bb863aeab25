package dev.detsim.maven;

import dev.detsim.agent.JdkVersion;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.toolchain.ToolchainManager;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Switches the current project to the JDK of the simulation, and remembers its own.
 *
 * @param context the plugin's state, which lasts for the whole build
 */
record SimulationJdk(MavenSession session, ToolchainManager toolchains, Map<String, Object> context, Log log) {
    static final int FEATURE = Integer.parseInt(JdkVersion.RANGE.replaceFirst("\\[(\\d+),.*", "$1"));

    /** Selects that JDK as the project's toolchain. */
    void select(OtherPlugins plugins) throws MojoExecutionException, MojoFailureException {
        var own = ProjectJdk.selected(session, toolchains);
        context.putIfAbsent(key(), own.orElse(""));
        // Where Maven's own JDK matches, the goal would otherwise leave the project's toolchain selected.
        var configuration = Dom.of("configuration",
                Map.of("version", JdkVersion.RANGE, "useJdk", own.isPresent() ? "Never" : "IfMatch"));
        plugins.run(OtherPlugins.plugin("maven-toolchains-plugin", "3.3.0"), "select-jdk-toolchain",
                new TestExecution("detsim", configuration));
    }

    /** Returns the launcher of the selected JDK. */
    String java() {
        return ProjectJdk.selected(session, toolchains).orElse(ProjectJdk.ofMaven().java());
    }

    /** Returns the JDK on which Surefire would run an execution. */
    ProjectJdk own(Xpp3Dom configuration, Expressions expressions) throws MojoExecutionException {
        var java = Optional.of(expressions.value(configuration, "jvm", "jvm")).filter(jvm -> !jvm.isEmpty())
                .or(() -> ProjectJdk.required(configuration, session, toolchains))
                .orElse((String) context.getOrDefault(key(), ""));
        return java.isEmpty() ? ProjectJdk.ofMaven() : ProjectJdk.of(java).orElseGet(() -> {
            log.warn("Cannot start the project's JVM [" + java + "], so failures are compared with Maven's JDK");
            return ProjectJdk.ofMaven();
        });
    }

    private String key() {
        return "toolchain of " + session.getCurrentProject().getId();
    }
}
