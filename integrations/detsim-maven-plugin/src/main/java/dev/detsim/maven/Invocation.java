package dev.detsim.maven;

import dev.detsim.runner.common.plugin.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;

/** The command that Maven was called by, without the tests, the knobs and the user's properties, which the report of a failure adds. */
final class Invocation {
    private Invocation() {
    }

    /**
     * The command to be given in the same folder.
     *
     * @param first    how Maven was called
     * @param folder   where that was
     * @param goal     what it is to run
     * @param settings properties to add
     */
    static String again(MavenExecutionRequest first, Path folder, String goal,
            List<String> settings) {
        var words = new ArrayList<String>();
        words.add(Files.exists(folder.resolve("mvnw")) ? "./mvnw" : "mvn");
        if (first.getPom() != null && !first.getPom().toPath().equals(folder.resolve("pom.xml"))) {
            words.addAll(List.of("-f", folder.relativize(first.getPom().toPath()).toString()));
        }
        var file = first.getUserSettingsFile();
        if (file != null && !file.toPath().equals(Path.of(System.getProperty("user.home"), ".m2", "settings.xml"))) {
            words.addAll(List.of("-s", folder.relativize(folder.resolve(file.toPath())).toString()));
        }
        var profiles = profiles(first);
        if (!profiles.isEmpty()) {
            words.add("-P" + String.join(",", profiles));
        }
        words.add(goal);
        settings.stream().map(setting -> "-D" + setting)
                .forEach(words::add);
        return String.join(" ", words.stream().map(Shell::word).toList());
    }

    private static List<String> profiles(MavenExecutionRequest first) {
        return Stream.concat(first.getActiveProfiles().stream(),
                first.getInactiveProfiles().stream().map(name -> "!" + name)).toList();
    }
}
