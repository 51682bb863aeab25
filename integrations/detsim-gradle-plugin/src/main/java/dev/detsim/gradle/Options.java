package dev.detsim.gradle;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.plugin.OptionValues;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.gradle.api.Transformer;
import org.gradle.api.file.FileSystemLocation;
import org.gradle.api.tasks.testing.Test;

/**
 * The detsim options that a project itself gives a test task: in the build file, or in {@code junit-platform.properties}. As a
 * transformer, it maps the task's class path to the files that these options read. It is not a record, because Gradle's configuration
 * cache has to store it.
 */
final class Options implements Transformer<List<File>, Set<FileSystemLocation>> {
    private final Map<String, String> variables;
    private final Map<String, String> properties;
    private final File workingDirectory;

    Options(Test task) {
        variables = among(task.getEnvironment());
        properties = among(task.getSystemProperties());
        workingDirectory = task.getWorkingDir();
    }

    /** Returns the options among the task's environment variables, which Gradle does not take for inputs. */
    Map<String, String> variables() {
        return variables;
    }

    /** Returns whether each build is meant to run other seeds. */
    boolean choosesNewSeeds(Collection<File> classPath) {
        var values = values(classPath);
        return values.get("detsim.base").filter("random"::equalsIgnoreCase).isPresent()
                || values.get("detsim.hunt").isPresent();
    }

    @Override
    public List<File> transform(Set<FileSystemLocation> classPath) {
        var values = values(classPath.stream().map(FileSystemLocation::getAsFile).toList());
        return Stream.of("detsim.corpus", "detsim.plan", "detsim.prove", "detsim.results")
                .flatMap(option -> values.get(option).stream())
                .map(file -> workingDirectory.toPath().resolve(file).toFile()).toList();
    }

    OptionValues values(Collection<File> classPath) {
        return new OptionValues(List.of(properties, among(parameters(classPath)), variables));
    }

    private static Map<String, String> among(Map<?, ?> values) {
        var options = new TreeMap<>(OptionValues.texts(values));
        options.keySet().removeIf(name -> !OptionLookup.hasPrefix(name));
        return options;
    }

    /** Reads the first {@code junit-platform.properties}, as JUnit does. */
    private static Properties parameters(Collection<File> classPath) {
        var parameters = new Properties();
        try {
            var urls = new ArrayList<URL>();
            for (var entry : classPath) {
                urls.add(entry.toURI().toURL());
            }
            try (var loader = new URLClassLoader(urls.toArray(URL[]::new), null);
                    var file = loader.getResourceAsStream("junit-platform.properties")) {
                if (file != null) {
                    parameters.load(new InputStreamReader(file, StandardCharsets.UTF_8));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "[junit-platform.properties]: expected a readable file; check its permissions",
                    e);
        }
        return parameters;
    }
}
