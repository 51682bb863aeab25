package dev.detsim.maven;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurefireConfigurationTest {
    private static final Xpp3Dom OWN = Dom.of("configuration", Dom.leaf("argLine", "-Xmx1g"),
            Dom.leaf("groups", "fast"),
            Dom.leaf("forkCount", "0"), Dom.leaf("jvm", "/jdk17/bin/java"), Dom.leaf("rerunFailingTestsCount", "2"),
            Dom.of("systemPropertyVariables", Map.of("greeting", "hello")));

    /** What would run tests outside of worlds, or let a find pass the second time, is replaced; the rest stays. */
    @Test
    void whatTheProjectSaysHoldsButForWhatLeadsOutOfWorlds(@TempDir Path classes) throws Exception {
        Expressions unset = text -> text.startsWith("${") ? "" : text;
        var own = IgnoredSettings.of(Runner.SUREFIRE, OWN, classes, unset).configuration();
        var configuration =
                SurefireConfiguration.of(own, "-javaagent:a.jar -Xmx1g", Map.of("detsim.all", "true"), unset);
        assertThat(Dom.value(configuration, "argLine")).hasValue("-javaagent:a.jar -Xmx1g");
        assertThat(Dom.value(configuration, "groups")).hasValue("fast");
        assertThat(Dom.value(configuration, "forkCount")).hasValue("1");
        assertThat(Dom.value(configuration, "jvm")).isEmpty();
        assertThat(Dom.value(configuration, "rerunFailingTestsCount")).hasValue("0");
        assertThat(Dom.value(configuration.getChild("systemPropertyVariables"), "greeting")).hasValue("hello");
        assertThat(Dom.value(configuration.getChild("systemPropertyVariables"), "detsim.all")).hasValue("true");
        assertThat(Dom.value(OWN, "jvm")).as("the project's own").isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"|| detsim.jar", "a b || a,b,detsim.jar", "| c,d | c,d,detsim.jar",
        "a | c | c,detsim.jar"})
    void excludedDependenciesLeaveDetsimBehindTheProjectsOwnElements(@Nullable String children,
            @Nullable String property, String expected) throws Exception {
        var elements = Dom.of("additionalClasspathElements");
        Stream.ofNullable(children).flatMap(all -> Stream.of(all.split(" ", -1)))
                .forEach(element -> elements.addChild(Dom.leaf("element", element)));
        var own = Dom.of("configuration", elements);
        var properties = new HashMap<>(Map.of("${maven.test.additionalClasspath}", requireNonNullElse(property, "")));
        Expressions expressions = text -> properties.getOrDefault(text, "");

        assertThat(SurefireConfiguration.keeping(List.of("detsim.jar"), own, expressions)).isSameAs(own);

        properties.put("${maven.test.dependency.excludes}", "dev.detsim:*");
        assertThat(
                Dom.value(SurefireConfiguration.keeping(List.of("detsim.jar"), own, expressions), elements.getName()))
                .hasValue(expected);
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
