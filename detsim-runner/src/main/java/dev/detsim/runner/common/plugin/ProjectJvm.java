package dev.detsim.runner.common.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How the JVM in which a project runs its tests differs from the one that a build plugin starts. The plugin saves it in a file.
 *
 * @param java      the launcher of the project's JDK
 * @param jdk       the feature version of that JDK, such as 17
 * @param libraries a description of each library upgrade
 * @param options   the JVM options that the plugin has removed
 * @param files     the jars that the plugin has brought, each with the project's own, or with an empty string if the project has none
 */
public record ProjectJvm(String java, int jdk, List<String> libraries, List<String> options,
        Map<String, String> files) {
    /** The system property that names the file. */
    public static final String PROPERTY = "dev.detsim.launch.projectJvm";

    private static final String FILE = "file.";

    /** Describes all changes for a run on this JDK, as in {@code JDK 17 to 25}. */
    public List<String> upgrades(int usedJdk) {
        var all = new ArrayList<String>();
        if (jdk != usedJdk) {
            all.add("JDK " + jdk + " to " + usedJdk);
        }
        all.addAll(libraries);
        options.forEach(option -> all.add("removed " + option));
        return all;
    }

    /** Returns a copy that keeps the upgraded libraries, and still leaves out the jars that the project does not have at all. */
    public ProjectJvm withUpgradedLibraries() {
        var leftOut = new TreeMap<>(files);
        leftOut.values().removeIf(own -> !own.isEmpty());
        return new ProjectJvm(java, jdk, List.of(), options, leftOut);
    }

    /** Returns the line that a plugin prints for the result of {@link #upgrades}. */
    public static String notice(List<String> upgrades) {
        return "Upgraded for this run only: " + String.join(", ", upgrades);
    }

    /** Writes the file, and creates its directory. */
    public void save(Path file) throws IOException {
        var saved = new Properties();
        saved.setProperty("java", java);
        saved.setProperty("jdk", Integer.toString(jdk));
        saved.setProperty("libraries", String.join("\n", libraries));
        saved.setProperty("options", String.join("\n", options));
        files.forEach((brought, own) -> saved.setProperty(FILE + brought, own));
        Files.createDirectories(file.toAbsolutePath().getParent());
        try (var out = Files.newBufferedWriter(file)) {
            saved.store(out, null);
        }
    }

    /** Reads a file that {@link #save} has written. */
    public static ProjectJvm load(Path file) throws IOException {
        var saved = new Properties();
        try (var in = Files.newBufferedReader(file)) {
            saved.load(in);
        }
        if (!Stream.of("java", "libraries", "options").allMatch(saved::containsKey)
                || !saved.getProperty("jdk", "").matches("\\d{1,4}")) {
            throw new IOException(
                    "[" + file + "]: expected a file that detsim's build plugin has written. Run the build again");
        }
        var files = new TreeMap<String, String>();
        saved.stringPropertyNames().stream().filter(name -> name.startsWith(FILE))
                .forEach(name -> files.put(name.substring(FILE.length()), saved.getProperty(name, "")));
        return new ProjectJvm(saved.getProperty("java", ""), Integer.parseInt(saved.getProperty("jdk", "")),
                saved.getProperty("libraries", "").lines().toList(), saved.getProperty("options", "").lines().toList(),
                files);
    }
}
