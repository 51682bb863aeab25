package dev.detsim.runner.launch;

import dev.detsim.agent.JdkVersion;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds an installed JDK that can run simulations.
 *
 * @param home the user's home directory
 * @param root the root of the file system
 */
record JdkFinder(Map<String, String> environment, Path home, Path root) {
    private static final String VARIABLE = "JAVA25_HOME";
    private static final List<String> USER_DIRECTORIES =
            List.of(".sdkman/candidates/java", ".jdks", "Library/Java/JavaVirtualMachines", ".gradle/jdks");
    private static final List<String> SYSTEM_DIRECTORIES = List.of("opt/homebrew/opt", "usr/local/opt",
            "home/linuxbrew/.linuxbrew/opt", "Library/Java/JavaVirtualMachines", "usr/lib/jvm", "Program Files/Java",
            "Program Files/Eclipse Adoptium");
    /** Where the JDK's home is inside an installation: as is, on macOS, and with Homebrew. */
    private static final List<String> LAYOUTS =
            List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home", "libexec");
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d{1,4})");
    private static final Pattern TOOLCHAIN = Pattern.compile("<jdkHome>\\s*(.*?)\\s*</jdkHome>");
    private static final Pattern ENVIRONMENT_REFERENCE = Pattern.compile("\\$\\{env\\.(\\w+)}");

    private record Jdk(Path home, int version) {
    }

    /** Returns the oldest supported JDK that can load classes compiled for {@code release}, or throws with advice. */
    Path find(int release) {
        var variable = environment.getOrDefault(VARIABLE, "");
        var named = variable.isBlank() ? Stream.<Path>empty() : Stream.of(named(VARIABLE, variable));
        return Stream.of(named, toolchains(), installations()).flatMap(paths -> paths)
                .flatMap(path -> at(path).stream())
                .filter(jdk -> JdkVersion.supports(jdk.version()) && jdk.version() >= release)
                .sorted(Comparator.comparingInt(Jdk::version)).map(Jdk::home).findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        """
                                detsim needs %s to run simulations, but the tests run on JDK [%d], and no such JDK was found%s. Install one, \
                                for example from https://adoptium.net or with SDKMAN. If it is in an unusual directory, set JAVA25_HOME or \
                                -Ddetsim.jdk to that directory. Your build can stay on its current JDK."""
                                .formatted(JdkVersion.supported(),
                                        Runtime.version().feature(),
                                        JdkVersion.supports(release - 1) ? " for tests compiled for Java " + release
                                                : "")));
    }

    /** Returns the home of the JDK that an option or variable names, or throws with advice. */
    static Path named(String source, String value) {
        var jdk = path(value).flatMap(JdkFinder::at);
        return jdk.filter(found -> JdkVersion.supports(found.version())).map(Jdk::home)
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s is [%s], which %s: expected the home directory of %s. Correct the value, or remove it"
                                .formatted(source, value,
                                        jdk.map(found -> "is JDK " + found.version()).orElse("contains no JDK"),
                                        JdkVersion.supported())));
    }

    /** Returns the launcher of the JDK in this directory. */
    static Path launcher(Path home) {
        return home.resolve("bin").resolve(File.separatorChar == '\\' ? "java.exe" : "java");
    }

    private Stream<Path> toolchains() {
        var text = read(home.resolve(".m2/toolchains.xml")).replaceAll("(?s)<!--.*?-->", "");
        return TOOLCHAIN.matcher(text).results()
                .map(match -> ENVIRONMENT_REFERENCE.matcher(match.group(1))
                        .replaceAll(name -> Matcher.quoteReplacement(environment.getOrDefault(name.group(1), ""))))
                .flatMap(value -> path(value).stream());
    }

    private Stream<Path> installations() {
        var sdkman = Stream.ofNullable(environment.get("SDKMAN_DIR")).flatMap(value -> path(value).stream())
                .map(directory -> directory.resolve("candidates/java"));
        return Stream
                .of(sdkman, USER_DIRECTORIES.stream().map(home::resolve),
                        SYSTEM_DIRECTORIES.stream().map(root::resolve))
                .flatMap(directories -> directories)
                .flatMap(directory -> Stream.ofNullable(directory.toFile().listFiles()))
                .flatMap(children -> Stream.of(children).sorted(Comparator.reverseOrder())).map(File::toPath);
    }

    private static Optional<Jdk> at(Path installation) {
        return LAYOUTS.stream().map(installation::resolve).filter(home -> Files.isExecutable(launcher(home)))
                .flatMap(home -> VERSION.matcher(read(home.resolve("release"))).results()
                        .map(version -> new Jdk(home.toAbsolutePath(), Integer.parseInt(version.group(1)))))
                .findFirst();
    }

    private static Optional<Path> path(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Returns the empty text for a file that is missing or unreadable, because the search goes on elsewhere. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }
}
