package dev.detsim.gradle;

import dev.detsim.runner.command.UserProperties;
import javax.inject.Inject;
import org.gradle.StartParameter;

/** The command line of the running build. Gradle injects it on use, so the configuration cache never holds that of an earlier build. */
abstract class CommandLine {
    @Inject
    @SuppressWarnings("InjectOnConstructorOfAbstractClass") // Gradle generates the subclass.
    public CommandLine() {
    }

    @Inject
    @SuppressWarnings("JavaxInjectOnAbstractMethod")
    protected abstract StartParameter getStartParameter();

    /** Returns the properties that were given with {@code -P} and {@code -D}. */
    UserProperties userProperties() {
        var start = getStartParameter();
        return UserProperties.ofGradle(start.getProjectProperties(), start.getSystemPropertiesArgs());
    }
}
