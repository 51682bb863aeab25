package dev.detsim.maven;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.toolchain.Toolchain;
import org.apache.maven.toolchain.ToolchainManager;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * The JDK on which a project's own build runs its tests.
 *
 * @param java    the launcher
 * @param feature the feature version, such as 17
 */
record ProjectJdk(String java, int feature) {
    private static final Pattern VERSION = Pattern.compile("(?m)^\\S+ version \"(?:1\\.)?(\\d{1,4})");

    /** Returns the launcher of the toolchain that the build has selected for the current project, if it has. */
    static Optional<String> selected(MavenSession session, ToolchainManager toolchains) {
        return Optional.ofNullable(toolchains.getToolchainFromBuildContext("jdk", session)).map(ProjectJdk::launcher);
    }

    /** Returns the launcher of the toolchain that an execution names in {@code jdkToolchain}, if it does. */
    static Optional<String> required(Xpp3Dom configuration, MavenSession session, ToolchainManager toolchains) {
        return Optional.ofNullable(configuration.getChild("jdkToolchain")).map(ProjectJdk::requirements)
                .flatMap(required -> toolchains.getToolchains(session, "jdk", required).stream().findFirst())
                .map(ProjectJdk::launcher);
    }

    private static Map<String, String> requirements(Xpp3Dom toolchain) {
        return Stream.of(toolchain.getChildren()).collect(
                Collectors.toMap(Xpp3Dom::getName, child -> String.valueOf(child.getValue()), (first, last) -> last));
    }

    private static String launcher(Toolchain toolchain) {
        return toolchain.findTool("java");
    }

    /** Returns the JDK that Maven runs on. */
    static ProjectJdk ofMaven() {
        return new ProjectJdk(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Runtime.version().feature());
    }

    /** Asks a launcher for its version; empty if it cannot be started or does not answer. */
    static Optional<ProjectJdk> of(String java) {
        try {
            var process = new ProcessBuilder(java, "-version").redirectErrorStream(true).start();
            var version = VERSION.matcher(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return version.find() ? Optional.of(new ProjectJdk(java, Integer.parseInt(version.group(1))))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
