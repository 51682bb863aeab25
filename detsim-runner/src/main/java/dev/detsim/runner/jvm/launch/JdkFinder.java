package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.JdkVersion;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds an installed JDK that can run simulations.
 *
 * @param home the user's home directory
 * @param root the root of the file system
 */
record JdkFinder(Map<String, String> environment, Path home, Path root) {
    /** The file name of the launcher. */
    static final String LAUNCHER = File.separatorChar == '\\' ? "java.exe" : "java";

    private static final String VARIABLE = "JAVA25_HOME";
    /** Where the JDK's home is inside an installation: as is, on macOS, with Homebrew, and with Nix. */
    private static final List<String> LAYOUTS =
            List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home", "libexec", "lib/openjdk");
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(?:1\\.)?(\\d{1,4})");

    private record Jdk(Path home, int version) {
    }

    /** Returns the oldest supported JDK that can load classes compiled for {@code release}, or throws with advice. */
    Path find(int release) {
        var variable = environment.getOrDefault(VARIABLE, "");
        var named = variable.isBlank() ? Stream.<Path>empty() : Stream.of(named(VARIABLE, variable));
        return Stream.concat(named, new JdkLocations(environment, home, root).candidates())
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
        var jdk = JdkLocations.path(value).flatMap(JdkFinder::at);
        return jdk.filter(found -> JdkVersion.supports(found.version())).map(Jdk::home)
                .orElseThrow(() -> new IllegalArgumentException(
                        "%s is [%s], which %s: expected the home directory of %s. Correct the value, or remove it"
                                .formatted(source, value,
                                        jdk.map(found -> "is JDK " + found.version()).orElse("contains no JDK"),
                                        JdkVersion.supported())));
    }

    /** Returns the launcher of the JDK in this directory. */
    static Path launcher(Path home) {
        return home.resolve("bin").resolve(LAUNCHER);
    }

    private static Optional<Jdk> at(Path installation) {
        return LAYOUTS.stream().map(installation::resolve).filter(home -> Files.isExecutable(launcher(home)))
                .flatMap(home -> VERSION.matcher(JdkLocations.read(home.resolve("release"))).results()
                        .map(version -> new Jdk(home.toAbsolutePath(), Integer.parseInt(version.group(1)))))
                .findFirst();
    }
}
