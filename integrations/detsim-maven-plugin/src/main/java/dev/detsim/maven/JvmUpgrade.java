package dev.detsim.maven;

import dev.detsim.runner.common.plugin.JvmOptions;
import dev.detsim.runner.common.plugin.ProjectJvm;
import dev.detsim.runner.common.plugin.Upgrade;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.maven.plugin.MojoExecutionException;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * The move of one test execution to the JDK of the simulation.
 *
 * @param argLine       the options with which that JDK starts
 * @param configuration the execution's configuration, without the system properties that this JDK rejects
 * @param own           how to undo the move
 */
record JvmUpgrade(String argLine, Xpp3Dom configuration, ProjectJvm own) {
    private static final String PROPERTIES = "systemPropertyVariables";

    static JvmUpgrade of(String argLine, Xpp3Dom configuration, ProjectJdk jdk, TestClassPath path, Libraries libraries)
            throws MojoExecutionException {
        var changes = new ArrayList<>(path.changes());
        var files = new TreeMap<>(path.ownFiles());
        String options = ArgLine.accepted(argLine);
        for (var agent : ArgLine.jacocoAgents(options).entrySet()) {
            var version = Upgrade.JACOCO.replacementOf(agent.getValue());
            if (version.isPresent()) {
                String jar = libraries.jacocoAgent(agent.getValue(), version.get()).getFile().getAbsolutePath();
                options = options.replace(agent.getKey(), jar);
                files.put(jar, agent.getKey());
                changes.add(Upgrade.JACOCO.describe(agent.getValue(), version.get()));
            }
        }
        var removed = new ArrayList<>(ArgLine.rejected(argLine));
        return new JvmUpgrade(options, withoutRejectedProperties(configuration, removed),
                new ProjectJvm(jdk.java(), jdk.feature(), changes, removed, files));
    }

    /** Surefire sets these properties after the start, but the JVMs that replay a failure get them as options. */
    private static Xpp3Dom withoutRejectedProperties(Xpp3Dom configuration, List<String> removed) {
        var copy = new Xpp3Dom(configuration);
        var properties = copy.getChild(PROPERTIES);
        if (properties == null) {
            return copy;
        }
        for (int i = properties.getChildCount() - 1; i >= 0; i--) {
            var property = properties.getChild(i);
            String option = "-D" + property.getName() + "=" + Objects.toString(property.getValue(), "");
            if (JvmOptions.isRejected(option)) {
                removed.add(option);
                properties.removeChild(i);
            }
        }
        return copy;
    }
}
