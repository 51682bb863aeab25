package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SkipRulesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # plugin, version, command line,         POM property,         configuration,   is skipped
            SUREFIRE, 3.6.1, '',                        '',                   '',              false
            SUREFIRE, 3.6.1, skipTests=true,            '',                   '',              true
            SUREFIRE, 3.6.1, '',                        skipTests=true,       '',              true
            SUREFIRE, 3.6.1, skipTests=false,           skipTests=true,       '',              false
            SUREFIRE, 3.6.1, skipTests=true,            '',                   skipTests=false, false
            SUREFIRE, 3.6.1, skipTests=false,           '',                   skipTests=true,  true
            SUREFIRE, 3.6.1, '',                        fast=true,            skip=${fast},    true
            SUREFIRE, 3.6.1, '',                        '',                   skip=${fast},    false
            SUREFIRE, 3.6.1, maven.test.skip.exec=true, '',                   '',              true
            SUREFIRE, 3.6.1, skipITs=true,              '',                   '',              false
            FAILSAFE, 3.6.1, skipITs=true,              '',                   '',              true
            FAILSAFE, 3.6.1, '',                        maven.test.skip=true, '',              true
            FAILSAFE, 3.6.1, skipTests=true,            '',                   '',              false
            FAILSAFE, 3.5.2, skipTests=true,            '',                   '',              true
            FAILSAFE, 2.22,  '',                        '',                   skipTests=true,  true
            """)
    void skipsWhatTheProjectsOwnPluginWould(Runner runner, String version, String given, String property,
            String parameter, boolean isSkipped) {
        var module = module(runner, version, parameter);
        module.getProperties().putAll(entry(property));
        var rules = new SkipRules(runner, module, new Properties());
        rules.given().putAll(entry(given));

        assertThat(rules.activeExecutions()).hasSize(isSkipped ? 0 : 1);
        assertThat(SkipRules.skipEverything(List.of(rules))).isEqualTo(isSkipped);
    }

    @Test
    void oneSkippedModuleDoesNotExcuseABuildThatSimulatesNothing() {
        var parent = new SkipRules(Runner.SUREFIRE, new MavenProject(), new Properties());
        var active = new SkipRules(Runner.SUREFIRE, module(Runner.SUREFIRE, "3.6.1", ""), new Properties());
        var skipped = new SkipRules(Runner.SUREFIRE, module(Runner.SUREFIRE, "3.6.1", "skip=true"), new Properties());

        assertThat(SkipRules.skipEverything(List.of(parent, active, skipped))).isFalse();
        assertThat(SkipRules.skipEverything(List.of(parent))).isFalse();
        assertThat(SkipRules.skipEverything(List.of(parent, skipped))).isTrue();
    }

    private static MavenProject module(Runner runner, String version, String parameter) {
        var execution = new PluginExecution();
        execution.addGoal(runner.goal());
        execution.setConfiguration(Dom.of("configuration", entry(parameter)));
        var plugin = OtherPlugins.plugin(runner.toString(), version);
        plugin.addExecution(execution);
        var module = new MavenProject();
        module.getBuild().addPlugin(plugin);
        return module;
    }

    private static Map<String, String> entry(String text) {
        return text.isEmpty() ? Map.of() : Map.of(text.split("=", 2)[0], text.split("=", 2)[1]);
    }
}
