package dev.detsim.gradle;

import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.NameCheck;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.common.plugin.UserProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.inject.Inject;
import org.gradle.StartParameter;
import org.gradle.api.GradleException;
import org.gradle.api.tasks.testing.Test;

/** The command line of the running build. Gradle injects it on use, so the configuration cache never holds that of an earlier build. */
abstract class CommandLine {
    @Inject
    @SuppressWarnings("InjectOnConstructorOfAbstractClass") // Gradle generates the subclass.
    public CommandLine() {
    }

    @Inject
    @SuppressWarnings("JavaxInjectOnAbstractMethod")
    protected abstract StartParameter getStartParameter();

    /** Fails if an option is misspelled, or is given with {@code -P} although the build file does not pass it on to the task. */
    void requireEffectiveOptions(Test task, Map<String, String> variables) {
        var given = getStartParameter().getSystemPropertiesArgs();
        var errors = new ArrayList<>(NameCheck.errors(given, given.keySet(), variables));
        var passed = new OptionValues(List.of(given, variables, OptionValues.texts(task.getSystemProperties()),
                OptionValues.texts(task.getEnvironment())));
        if (ClassPaths.hasDetsim(task.getClasspath())) {
            getStartParameter().getProjectProperties().forEach((name, value) -> {
                if (Knob.isMeantBy(name) && !value.isBlank() && passed.get(name).isEmpty()
                        && task.getAllJvmArgs().stream().noneMatch(argument -> argument.startsWith("-D" + name))) {
                    errors.add("[-P%1$s] does not reach the tests of [%2$s]: expected a system property; write -D%1$s"
                            .formatted(name, task.getPath()));
                }
            });
        }
        if (!errors.isEmpty()) {
            throw new GradleException("detsim: " + String.join("\n", errors));
        }
    }

    /** Returns the properties that were given with {@code -P} and {@code -D}. */
    UserProperties userProperties() {
        var start = getStartParameter();
        return UserProperties.ofGradle(start.getProjectProperties(), start.getSystemPropertiesArgs());
    }
}
