package dev.detsim.maven;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * The settings of an execution that do not apply in a simulation.
 *
 * @param names         the names of those that the execution uses
 * @param configuration the execution's configuration, with those settings turned off
 */
record IgnoredSettings(List<String> names, Xpp3Dom configuration) {
    /** A passing rerun would hide a failing seed, and the closing table lists all failures. */
    private static final List<String> COUNTS =
            List.of("rerunFailingTestsCount", "failOnFlakeCount", "skipAfterFailureCount");
    /** The entries of the parameter {@code properties} that reach the JUnit Platform, or that change only the output. */
    private static final Set<String> KEPT_PROPERTIES = Set.of("configurationParameters", "listener", "reporter",
            "groups", "excludegroups", "usedefaultlisteners", "surefire.testng.verbose");

    /** Finds the settings in the configuration of an execution, whose compiled tests are in {@code testClasses}. */
    static IgnoredSettings of(Runner runner, Xpp3Dom own, Path testClasses, Expressions expressions)
            throws MojoExecutionException {
        var names = new ArrayList<String>();
        var off = Dom.of("configuration");
        for (String count : COUNTS) {
            if (!expressions.value(own, count, runner.prefix() + count).matches("0?")) {
                names.add(count);
                off.addChild(Dom.leaf(count, "0"));
            }
        }
        for (String parameter : List.of("parallel", "objectFactory")) {
            if (!expressions.value(own, parameter, parameter).matches("(none|false)?")) {
                names.add(parameter);
            }
        }
        Stream.ofNullable(own.getChild("properties")).flatMap(all -> Stream.of(all.getChildren()))
                .map(property -> Dom.value(property, "name").orElse(property.getName()))
                .filter(name -> !KEPT_PROPERTIES.contains(name) && !name.startsWith("testng.")).forEach(names::add);
        // Tests that are a module of their own would put JUnit on the module path, where it cannot load detsim.
        if (Files.exists(testClasses.resolve("module-info.class"))
                && !expressions.value(own, "useModulePath", runner.prefix() + "useModulePath").equals("false")) {
            names.add("useModulePath");
            off.addChild(Dom.leaf("useModulePath", "false"));
        }
        return new IgnoredSettings(names, Xpp3Dom.mergeXpp3Dom(off, new Xpp3Dom(own)));
    }
}
