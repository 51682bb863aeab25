package dev.detsim.gradle;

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
import java.util.Locale;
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
        var all = all(classPath);
        return all.getOrDefault("detsimbase", "").equalsIgnoreCase("random") || all.containsKey("detsimhunt");
    }

    @Override
    public List<File> transform(Set<FileSystemLocation> classPath) {
        var all = all(classPath.stream().map(FileSystemLocation::getAsFile).toList());
        return Stream.of("detsimcorpus", "detsimplan", "detsimprove", "detsimresults").filter(all::containsKey)
                .map(option -> workingDirectory.toPath().resolve(all.get(option)).toFile()).toList();
    }

    private Map<String, String> all(Collection<File> classPath) {
        var all = new TreeMap<>(variables);
        all.putAll(among(parameters(classPath)));
        all.putAll(properties);
        return all;
    }

    /** Returns the options by their names in lower case, without separators, because detsim accepts any such spelling. */
    private static Map<String, String> among(Map<?, ?> values) {
        var options = new TreeMap<String, String>();
        values.forEach((key, value) -> {
            var name = key.toString().replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
            var text = value == null ? "" : value.toString().replace("\0", "").strip();
            if (name.startsWith("detsim") && !text.isEmpty()) {
                options.put(name, text);
            }
        });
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
