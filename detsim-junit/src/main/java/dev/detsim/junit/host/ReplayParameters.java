package dev.detsim.junit.host;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.jvm.Replays;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Passes the configuration parameters of a test run on to its replay scripts. A replay has the system properties and the properties file
 * anyway, but not the parameters that a build tool has put into its launcher request.
 */
record ReplayParameters(Replays scripts, Map<String, String> parameters) implements Replays {
    /** Starts the name of a JVM option that carries a parameter. */
    private static final String PREFIX = "replay.junit.parameter.";

    @Override
    public Optional<Path> leave(Subject test, long seed, List<String> settings) {
        var implicit = implicit();
        var requested = parameters.entrySet().stream()
                .filter(one -> !Knob.isMeantBy(one.getKey()) && !one.getValue().equals(implicit.get(one.getKey())))
                .map(one -> PREFIX + one.getKey() + "=" + one.getValue());
        return scripts.leave(test, seed, Stream.concat(settings.stream(), requested).toList());
    }

    @Override
    public Optional<Path> path(Subject test, long seed) {
        return scripts.path(test, seed);
    }

    /** Returns the parameters of the request that a replay script carries, and removes them from the system properties. */
    static Map<String, String> takeRequested() {
        var requested = new TreeMap<String, String>();
        System.getProperties().stringPropertyNames().stream().filter(name -> name.startsWith(PREFIX))
                .forEach(name -> requested.put(name.substring(PREFIX.length()), System.clearProperty(name)));
        return requested;
    }

    /** Returns the system properties, and the parameters for Jupiter and jqwik in the properties file. */
    static Map<String, String> implicit() {
        var properties = new Properties();
        try (var file = ClassLoader.getSystemResourceAsStream("junit-platform.properties")) {
            if (file != null) {
                properties.load(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        properties.keySet().removeIf(name -> Knob.isMeantBy(name.toString()));
        properties.putAll(System.getProperties());
        var parameters = new TreeMap<String, String>();
        properties.stringPropertyNames().forEach(name -> parameters.put(name, properties.getProperty(name)));
        return parameters;
    }
}
