package dev.detsim.maven;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.plugin.UserProperties;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.descriptor.PluginDescriptor;

/** The system properties by which a test JVM gets the user's options, and learns the command that has started the build. */
record TestProperties(MavenSession session, MojoExecution execution, PluginDescriptor plugin, List<Runner> runners) {
    /** Lets modules pass that do not have a test that was asked for. */
    private static final String IN_ALL_MODULES = "failIfNoSpecifiedTests=false";

    /** Surefire hands on what the user has given, and warns of what is given twice. */
    Map<String, String> of(Map<String, String> ofGoal, boolean getsUserProperties) {
        var properties = new TreeMap<>(ofGoal);
        properties.put("detsim.command", command());
        var given = session.getRepositorySession().getUserProperties(); // as they were when Maven began
        properties.put(UserProperties.PROPERTY, UserProperties.of("-D", given).encoded());
        var user = session.getUserProperties();
        // The goal's spelling of an option would take precedence over the user's.
        properties.keySet().removeIf(name -> OptionLookup.hasPrefix(name) && OptionLookup.find(user, name) != null);
        if (getsUserProperties) {
            properties.keySet().removeAll(user.keySet());
        } else {
            user.stringPropertyNames().stream().filter(OptionLookup::hasPrefix)
                    .forEach(name -> properties.put(name, user.getProperty(name)));
        }
        return properties;
    }

    private String command() {
        var goal = "%s:%s:%s".formatted(plugin.getGroupId(), plugin.getArtifactId(), execution.getGoal());
        var modules = session.getProjects();
        var settings = runners.stream().filter(runner -> modules.size() > 1
                && modules.stream().anyMatch(module -> !runner.executions(module).isEmpty()))
                .map(runner -> runner.prefix() + IN_ALL_MODULES).distinct().toList();
        return Invocation.again(session.getRequest(), Path.of("").toAbsolutePath(), goal, settings);
    }
}
