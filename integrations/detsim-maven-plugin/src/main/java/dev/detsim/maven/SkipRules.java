package dev.detsim.maven;

import java.util.List;
import java.util.Properties;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Decides which executions of a module are skipped, as the project's own Surefire or Failsafe would.
 *
 * @param given Maven's system properties and those on its command line, which override the module's
 */
record SkipRules(Runner runner, MavenProject module, Properties given) {
    /** Returns whether these modules skip all of their executions. If they have none, their properties decide. */
    static boolean skipEverything(List<SkipRules> modules) {
        var testing = modules.stream().filter(rules -> !rules.runner.executions(rules.module).isEmpty()).toList();
        return testing.isEmpty() ? modules.stream().filter(rules -> rules.runner != Runner.LATE_SUREFIRE)
                .allMatch(rules -> rules.isSkipped(Dom.of("configuration")))
                : testing.stream().allMatch(rules -> rules.activeExecutions().isEmpty());
    }

    /** Returns the executions that are not skipped. */
    List<TestExecution> activeExecutions() {
        return runner.executions(module).stream().filter(run -> !isSkipped(run.configuration())).toList();
    }

    private boolean isSkipped(Xpp3Dom configuration) {
        return isOn(configuration, "skip", "maven.test.skip") || isOn(configuration, "skipExec", "maven.test.skip.exec")
                || (runner.hasSkipTests(module) && isOn(configuration, "skipTests", "skipTests"))
                || (runner == Runner.FAILSAFE && isOn(configuration, "skipITs", "skipITs"));
    }

    private boolean isOn(Xpp3Dom configuration, String parameter, String property) {
        return Boolean.parseBoolean(new ModuleParameters(module, given).value(configuration, parameter, property));
    }
}
