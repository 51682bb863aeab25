package dev.detsim.maven;

import dev.detsim.runner.common.plugin.OptionValues;
import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Tells whether an execution has {@code detsim.budget} or {@code detsim.hunt}, whose time the whole build shares. The search of error
 * handling counts too, because it also needs all tests of an execution in one JVM.
 *
 * @param given Maven's system properties and those on its command line. The former include the environment, as {@code env.NAME}
 */
record TimeOptions(MavenProject module, Properties given) {
    private static final String PARAMETERS = "junit-platform.properties";

    /** Looks at the command line, the POM and the module's own files. Later modules are not built yet when the first one needs its share. */
    boolean areInSources(Xpp3Dom configuration) {
        var parameters = new ModuleParameters(module, given);
        var files = Stream.concat(module.getTestResources().stream(), module.getResources().stream())
                .map(resources -> resources.getDirectory() + "/" + PARAMETERS);
        return hasOption(given) || hasOption(configuration)
                || hasOption(ArgLine.properties(parameters.value(configuration, "argLine", "argLine")))
                || Stream.concat(files, Dom.value(configuration, "systemPropertiesFile").stream())
                        .map(module.getBasedir().toPath()::resolve).anyMatch(TimeOptions::hasOption);
    }

    /** Returns whether the command line or the environment has {@code detsim.progress}. */
    boolean setsProgress() {
        return options(given).get("detsim.progress").isPresent();
    }

    /** Looks at the file that JUnit will read, which may be generated or in a jar. */
    boolean areOnClassPath() {
        var build = module.getBuild();
        var entries =
                Stream.concat(Stream.of(build.getTestOutputDirectory(), build.getOutputDirectory()).map(File::new),
                        module.getArtifacts().stream().map(Artifact::getFile)).toList();
        try (var loader = new URLClassLoader(urls(entries), null); var in = loader.getResourceAsStream(PARAMETERS)) {
            var properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return hasOption(properties);
        } catch (IOException e) {
            throw new UncheckedIOException("[" + PARAMETERS + "]: expected a readable file; check its permissions", e);
        }
    }

    private static URL[] urls(List<File> entries) throws IOException {
        var urls = new ArrayList<URL>();
        for (File entry : entries) {
            urls.add(entry.toURI().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    /** An option is an element, a pair of the elements {@code name} and {@code value}, or a line of {@code configurationParameters}. */
    private static boolean hasOption(Xpp3Dom element) {
        String name = Dom.value(element, "name").orElse(element.getName());
        String value = Dom.value(element, "value").orElse(Objects.toString(element.getValue(), ""));
        return hasOption(name.equals("configurationParameters") ? parse(value) : Map.of(name, value))
                || Stream.of(element.getChildren()).anyMatch(TimeOptions::hasOption);
    }

    private static Properties parse(String text) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return properties;
    }

    private static boolean hasOption(Path file) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            var properties = new Properties();
            properties.load(in);
            return hasOption(properties);
        } catch (IOException e) {
            throw new UncheckedIOException("[" + file + "]: expected a readable file; check its permissions", e);
        }
    }

    private static boolean hasOption(Map<?, ?> properties) {
        return options(properties).needsOneJvm();
    }

    private static OptionValues options(Map<?, ?> properties) {
        var values = new HashMap<String, String>();
        OptionValues.texts(properties).forEach((name, value) -> values.put(name.replaceFirst("^env\\.", ""), value));
        return new OptionValues(List.of(values));
    }
}
