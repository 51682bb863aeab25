package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.junit.jupiter.api.Test;

class SurefireConfigurationTest {
    private static final Xpp3Dom OWN = Dom.of("configuration", Dom.leaf("argLine", "-Xmx1g"),
            Dom.leaf("groups", "fast"),
            Dom.leaf("forkCount", "0"), Dom.leaf("jvm", "/jdk17/bin/java"), Dom.leaf("rerunFailingTestsCount", "2"),
            Dom.of("systemPropertyVariables", Map.of("greeting", "hello")));

    /** What would run tests outside of worlds, or let a find pass the second time, is replaced; the rest stays. */
    @Test
    void whatTheProjectSaysHoldsButForWhatLeadsOutOfWorlds() {
        var configuration = SurefireConfiguration.of(OWN, "-javaagent:a.jar -Xmx1g", Map.of("detsim.all", "true"));
        assertThat(Dom.value(configuration, "argLine")).hasValue("-javaagent:a.jar -Xmx1g");
        assertThat(Dom.value(configuration, "groups")).hasValue("fast");
        assertThat(Dom.value(configuration, "forkCount")).hasValue("1");
        assertThat(Dom.value(configuration, "jvm")).isEmpty();
        assertThat(Dom.value(configuration, "rerunFailingTestsCount")).hasValue("0");
        assertThat(Dom.value(configuration.getChild("systemPropertyVariables"), "greeting")).hasValue("hello");
        assertThat(Dom.value(configuration.getChild("systemPropertyVariables"), "detsim.all")).hasValue("true");
        assertThat(Dom.value(OWN, "jvm")).as("the project's own").isPresent();
    }

    @Test
    void aHuntHasOneJvmForAllClasses() {
        var own = Dom.of("configuration", Dom.leaf("forkCount", "4"), Dom.leaf("reuseForks", "false"));
        var configuration = SurefireConfiguration.hunting(own, Map.of("dev.detsim.hunt.left", "3"));
        assertThat(Dom.value(configuration, "forkCount")).hasValue("1");
        assertThat(Dom.value(configuration, "reuseForks")).hasValue("true");
        assertThat(Dom.value(configuration.getChild("systemPropertyVariables"), "dev.detsim.hunt.left")).hasValue("3");
    }

    @Test
    void onlyWhatMavenRunsInThePhaseIsRun() {
        var plugin = new Plugin();
        plugin.setExecutions(List.of(execution("default-test", "test", "test"), execution("own", null, "test"),
                execution("off", "none", "test"), execution("late", "verify", "test"),
                execution("help", null, "help")));
        assertThat(TestExecution.of(plugin, "test", "test")).extracting(TestExecution::id)
                .containsExactly("default-test", "own");
        assertThat(TestExecution.of(null, "test", "test")).isEmpty();
    }

    private static PluginExecution execution(String id, String phase, String goal) {
        var execution = new PluginExecution();
        execution.setId(id);
        execution.setPhase(phase);
        execution.setGoals(List.of(goal));
        return execution;
    }
}
