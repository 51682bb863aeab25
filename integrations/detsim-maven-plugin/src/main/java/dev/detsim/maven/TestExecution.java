package dev.detsim.maven;

import java.util.List;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;

/**
 * One of the executions by which a project runs its tests.
 *
 * @param id            its name, such as {@code default-test}
 * @param configuration what it is told; Maven has added what the plugin is told for all of them
 */
record TestExecution(String id, Xpp3Dom configuration) {
    /** Returns the executions of a goal in its default phase, or in one that matches {@code phases}; none without the plugin. */
    static List<TestExecution> of(@Nullable Plugin plugin, String goal, String phases) {
        return plugin == null ? List.of()
                : plugin.getExecutions().stream().filter(execution -> execution.getGoals().contains(goal))
                        .filter(execution -> execution.getPhase() == null || execution.getPhase().matches(phases))
                        .map(execution -> new TestExecution(execution.getId(), configuration(execution))).toList();
    }

    private static Xpp3Dom configuration(PluginExecution execution) {
        return execution.getConfiguration() == null ? Dom.of("configuration")
                : (Xpp3Dom) execution.getConfiguration();
    }
}
