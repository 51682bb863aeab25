package dev.detsim.runner.jvm.daemon;

import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.jvm.launch.DaemonKey;
import dev.detsim.runner.jvm.launch.HostMessage;
import dev.detsim.runner.jvm.launch.TestJvm;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The system properties and the environment of this JVM, made those of one build. */
final class BuildSettings {
    private final Map<String, String> properties;

    private BuildSettings(Map<String, String> properties) {
        this.properties = properties;
    }

    /** Replaces the variables that differ between builds. Each test run does the same for the system properties. */
    static BuildSettings apply(HostMessage.Hello build) {
        build.properties().forEach(System::setProperty);
        var environment = modifiableEnvironment();
        List.copyOf(environment.keySet()).stream().filter(DaemonKey::isVariableOfBuild).forEach(environment::remove);
        build.environment().keySet().stream().filter(DaemonKey::isVariableOfBuild)
                .forEach(name -> environment.put(name, build.environment().get(name)));
        TestJvm.serve(build.pid());
        return new BuildSettings(OptionValues.texts(System.getProperties()));
    }

    @SuppressWarnings("unchecked")
    private static Map<String, String> modifiableEnvironment() {
        try {
            VarHandle delegate = Worlds.jdk().findVarHandle(System.getenv().getClass(), "m", Map.class);
            return (Map<String, String>) delegate.get(System.getenv());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has another kind of environment", e);
        }
    }

    /** Describes a system property that the build has changed for the whole JVM. The JDK itself fills in the time zone. */
    Optional<String> change() {
        var now = OptionValues.texts(System.getProperties());
        return Stream.concat(properties.keySet().stream(), now.keySet().stream())
                .filter(name -> !DaemonKey.isPropertyOfBuild(name) && !name.equals("user.timezone"))
                .filter(name -> !Objects.equals(properties.get(name), now.get(name))).sorted().findFirst()
                .map(name -> "the system property [" + name + "] was changed");
    }
}
