package dev.detsim.runner.jvm.launch;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the directories in which build tools, version managers, package managers and CI images install JDKs.
 *
 * @param home the user's home directory
 * @param root the root of the file system
 */
record JdkLocations(Map<String, String> environment, Path home, Path root) {
    /** Names such as {@code JAVA_HOME}, {@code JAVA_HOME_25_X64}, {@code GRAALVM_HOME} and {@code JDK25}. */
    private static final Pattern HOME_VARIABLE = Pattern.compile("(?i)(JAVA|JDK|GRAALVM)\\w*HOME\\w*|JDK_?\\d+\\w*");
    /** The variables that move a tool's directory, each followed by the place of the JDKs in it. */
    private static final List<String> MOVED_DIRECTORIES = List.of("SDKMAN_DIR/candidates/java", "GRADLE_USER_HOME/jdks",
            "ASDF_DATA_DIR/installs/java", "MISE_DATA_DIR/installs/java", "XDG_DATA_HOME/mise/installs/java",
            "LOCALAPPDATA/mise/installs/java", "JENV_ROOT/versions", "JABBA_HOME/jdk", "JBANG_DIR/cache/jdks",
            "SCOOP/apps");
    private static final List<String> USER_DIRECTORIES = List.of(".sdkman/candidates/java", ".jdks",
            "Library/Java/JavaVirtualMachines", ".gradle/jdks", ".asdf/installs/java",
            ".local/share/mise/installs/java",
            ".jenv/versions", ".jabba/jdk", ".jbang/cache/jdks", ".m2/jdks", "scoop/apps");
    private static final List<String> SYSTEM_DIRECTORIES = List.of("opt/homebrew/opt", "usr/local/opt",
            "home/linuxbrew/.linuxbrew/opt", "Library/Java/JavaVirtualMachines", "usr/lib/jvm", "usr/lib64/jvm",
            "usr/java", "usr/local", "opt/java", "opt/jdk", "opt", "Program Files/Java",
            "Program Files/Eclipse Adoptium",
            "Program Files/Microsoft", "Program Files/Amazon Corretto", "Program Files/Zulu", "Program Files/BellSoft",
            "Program Files/Semeru");
    private static final Pattern TOOLCHAIN =
            Pattern.compile("<jdkHome>\\s*(?:<!\\[CDATA\\[)?\\s*(.*?)\\s*(?:]]>)?\\s*</jdkHome>");
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([^}]+)}");
    private static final Pattern GRADLE_PATHS =
            Pattern.compile("(?m)^\\s*org\\.gradle\\.java\\.(?:home|installations\\.paths)\\s*[=:](.*)");

    /** Returns the directories that may hold a JDK, with those that the user has named first. */
    Stream<Path> candidates() {
        return Stream.of(mavenToolchains(), variables(), gradleToolchains(), toolDirectories(), systemDirectories(),
                hostedTools(), searchPath()).flatMap(paths -> paths);
    }

    private Stream<Path> mavenToolchains() {
        var text = read(home.resolve(".m2/toolchains.xml")).replaceAll("(?s)<!--.*?-->", "");
        return TOOLCHAIN.matcher(text).results()
                .map(match -> REFERENCE.matcher(match.group(1).replace("&amp;", "&"))
                        .replaceAll(name -> Matcher.quoteReplacement(mavenProperty(name.group(1)))))
                .flatMap(value -> path(value).stream());
    }

    private String mavenProperty(String name) {
        return name.startsWith("env.") ? environment.getOrDefault(name.substring("env.".length()), "")
                : name.equals("user.home") ? home.toString() : System.getProperty(name, "");
    }

    private Stream<Path> variables() {
        return new TreeMap<>(environment).keySet().stream().filter(HOME_VARIABLE.asMatchPredicate())
                .flatMap(name -> variable(name).stream());
    }

    private Stream<Path> gradleToolchains() {
        var file = variable("GRADLE_USER_HOME").orElse(home.resolve(".gradle")).resolve("gradle.properties");
        return GRADLE_PATHS.matcher(read(file)).results()
                .flatMap(match -> Stream.of(match.group(1).replaceAll("\\\\(.)", "$1").split(",")))
                .flatMap(value -> path(value.strip()).stream());
    }

    /** A tool may keep the top directory of the archive that it has downloaded. */
    private Stream<Path> toolDirectories() {
        var moved = MOVED_DIRECTORIES.stream().map(place -> place.split("/", 2))
                .flatMap(place -> variable(place[0]).map(directory -> directory.resolve(place[1])).stream());
        return Stream.concat(moved, USER_DIRECTORIES.stream().map(home::resolve)).flatMap(JdkLocations::children)
                .flatMap(download -> Stream.concat(Stream.of(download), children(download)));
    }

    private Stream<Path> systemDirectories() {
        return SYSTEM_DIRECTORIES.stream().map(root::resolve).flatMap(JdkLocations::children);
    }

    /** GitHub Actions and Azure Pipelines have a directory for each distribution, version and processor. */
    private Stream<Path> hostedTools() {
        return children(variable("RUNNER_TOOL_CACHE").orElse(root.resolve("opt/hostedtoolcache")))
                .filter(tool -> tool.getFileName().toString().startsWith("Java_")).flatMap(JdkLocations::children)
                .flatMap(JdkLocations::children);
    }

    private Stream<Path> searchPath() {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .flatMap(entry -> path(entry).stream()).flatMap(bin -> homeOfLauncher(bin).stream());
    }

    /** The launcher on the search path is often a link into the JDK. */
    private static Optional<Path> homeOfLauncher(Path directory) {
        try {
            return Optional.ofNullable(directory.resolve(JdkFinder.LAUNCHER).toRealPath().getParent())
                    .map(Path::getParent);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private Optional<Path> variable(String name) {
        return path(environment.getOrDefault(name, ""));
    }

    /** Later versions usually have later names, and come first. */
    private static Stream<Path> children(Path directory) {
        return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of).sorted(Comparator.reverseOrder())
                .map(File::getPath).flatMap(name -> path(name).stream());
    }

    /** Returns empty for a blank text, and for one that is no path on this platform. */
    static Optional<Path> path(String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Returns the empty text for a file that is missing or unreadable, because the search goes on elsewhere. */
    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
