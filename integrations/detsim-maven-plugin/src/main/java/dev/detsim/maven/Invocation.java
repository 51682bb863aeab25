package dev.detsim.maven;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;

/** The command that Maven was called by, without the tests and the knobs, which the report of a failure adds. */
final class Invocation {
    /** PowerShell takes a dot for the end of an option, and a comma for a list. */
    private static final Pattern PLAIN = Pattern.compile("[\\w/:=#+-]+|[\\w./:][\\w./:=#+-]*");
    /** What means something between double quotes, in one shell or another. */
    private static final Pattern SPECIAL = Pattern.compile("[\"$`\\\\!%\\p{Cntrl}]");
    /** What a report names anew, and what Maven and IDEs set themselves. */
    private static final Pattern NOT_OF_THE_USER = Pattern.compile(
            "detsim\\..*|test|it\\.test|\\w+\\.failIfNoSpecifiedTests|session\\..*|idea\\..*|maven\\.ext\\.class\\.path");

    private Invocation() {
    }

    /**
     * The command to be given in the same folder.
     *
     * @param first    how Maven was called
     * @param given    the properties that it was called with: plugins add their own to those of the request
     * @param folder   where that was
     * @param goal     what it is to run
     * @param settings properties to add
     */
    static String again(MavenExecutionRequest first, Map<String, String> given, Path folder, String goal,
            List<String> settings) {
        var words = new ArrayList<String>();
        words.add(Files.exists(folder.resolve("mvnw")) ? "./mvnw" : "mvn");
        if (first.getPom() != null && !first.getPom().toPath().equals(folder.resolve("pom.xml"))) {
            words.addAll(List.of("-f", folder.relativize(first.getPom().toPath()).toString()));
        }
        var profiles = profiles(first);
        if (!profiles.isEmpty()) {
            words.add("-P" + String.join(",", profiles));
        }
        words.add(goal);
        Stream.concat(users(given), settings.stream()).map(setting -> "-D" + setting)
                .forEach(words::add);
        return String.join(" ", words.stream().map(Invocation::quoted).toList());
    }

    private static List<String> profiles(MavenExecutionRequest first) {
        return Stream.concat(first.getActiveProfiles().stream(),
                first.getInactiveProfiles().stream().map(name -> "!" + name)).toList();
    }

    private static Stream<String> users(Map<String, String> given) {
        return new TreeMap<>(given).entrySet().stream()
                .filter(one -> !NOT_OF_THE_USER.matcher(one.getKey()).matches())
                .map(one -> one.getKey() + "=" + one.getValue());
    }

    /** Quoted if it needs to be, as the rest of the command is in the report. */
    private static String quoted(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return SPECIAL.matcher(word).find() ? "'" + word.replace("'", "'\\''") + "'" : "\"" + word + "\"";
    }
}
