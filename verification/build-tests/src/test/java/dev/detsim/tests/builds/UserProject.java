package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.BuildShell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** A project whose only set-up for detsim is the dependency, built by a real build tool on a real JDK. */
record UserProject(Path directory, Path jdk) {
    /** Whether {@code mvn -Pinstall} has just installed this build into Maven's own local repository. */
    private static final boolean IS_INSTALLED = Boolean.getBoolean("installed");
    /** Otherwise the projects have a local repository of their own, which keeps its downloads until the next clean build. */
    private static final Path REPOSITORY =
            Path.of(IS_INSTALLED ? System.getProperty("localRepository") : "target/user-repository").toAbsolutePath();
    private static final String VERSION =
            found("<artifactId>detsim-parent</artifactId>\\s*<version>(.*?)<", Repository.text("pom.xml"));

    /** Puts the modules of this build into the repository, with their own poms. */
    static void installDetsim() throws IOException {
        install("detsim-parent", Repository.ROOT.resolve("pom.xml"), ".pom");
        for (var link : List.of("1", "2", "3", "4", "5")) {
            install("detsim-junit-fallback-" + link,
                    Repository.ROOT.resolve("integrations/junit-fallback/" + link + "/pom.xml"), ".pom");
        }
        for (var name : List.of("agent", "api", "core", "net", "fs", "natives", "runner", "junit")) {
            var module = Repository.ROOT.resolve("detsim-" + name);
            install("detsim-" + name, module.resolve("pom.xml"), ".pom");
            var jar = module.resolve("target/detsim-" + name + (name.equals("agent") ? "" : "-" + VERSION) + ".jar");
            install("detsim-" + name, jar, ".jar");
        }
    }

    /** Adds both build plugins, and the module that the Gradle plugin gives to every project. */
    static void installPlugins() throws IOException {
        install("dev.detsim.gradle.plugin", Repository.ROOT.resolve("integrations/detsim-gradle-plugin/marker/pom.xml"),
                ".pom");
        for (var path : List.of("detsim-check", "integrations/detsim-maven-plugin",
                "integrations/detsim-gradle-plugin")) {
            var module = Repository.ROOT.resolve(path);
            var name = module.getFileName().toString();
            var jar = module.resolve("target/" + name + "-" + VERSION + ".jar");
            install(name, module.resolve("pom.xml"), ".pom");
            install(name, jar, ".jar");
        }
    }

    private static void install(String artifact, Path file, String extension) throws IOException {
        if (IS_INSTALLED) {
            return;
        }
        assertThat(file).as("the jars, which the Maven phase [package] creates").exists();
        var directory = Files.createDirectories(REPOSITORY.resolve("dev/detsim/" + artifact + "/" + VERSION));
        Files.copy(file, directory.resolve(artifact + "-" + VERSION + extension), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Creates the project for a JDK version, and a JUnit version or {@code boot}. Aborts the test if the JDK is missing. */
    static UserProject create(Path directory, String jdk, String junit) throws IOException {
        return create(directory, jdk, junit, List.of("common", junit.equals("boot") ? "boot" : "plain"));
    }

    /** Creates a project from these directories in {@code src/test/resources/builds}. */
    static UserProject create(Path directory, String jdk, String junit, List<String> parts) throws IOException {
        for (var part : parts) {
            var source = Path.of("src/test/resources/builds", part);
            try (var files = Files.walk(source)) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var copy = directory.resolve(source.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.writeString(copy, Files.readString(file).replace("@DETSIM@", VERSION).replace("@JDK@", jdk)
                            .replace("@JUNIT@", junit));
                }
            }
        }
        wrap(directory.resolve("mvnw"), "mvn -B");
        // The builds share a daemon, because starting one takes longer than a build. It must outlast the Maven builds between them.
        wrap(directory.resolve("gradlew"), "gradle -Dorg.gradle.daemon.idletimeout=600000 --console=plain");
        return new UserProject(directory, home(jdk));
    }

    private static void wrap(Path script, String command) throws IOException {
        Files.writeString(script, "#!/bin/sh\nexec %s '-Dmaven.repo.local=%s' \"$@\"\n".formatted(command, REPOSITORY));
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    private static Path home(String version) {
        var named = Stream.of(System.getenv("JAVA" + version + "_HOME"), System.getProperty("java.home"))
                .filter(Objects::nonNull).map(Path::of);
        var installed =
                Stream.ofNullable(new File("/usr/lib/jvm").listFiles()).flatMap(Stream::of).map(File::toPath).sorted();
        return Stream.concat(named, installed).filter(home -> Files.exists(home.resolve("bin/javac"))
                && Repository.text(home.resolve("release")).contains("JAVA_VERSION=\"" + version)).findFirst()
                .orElseThrow(() -> new TestAbortedException(
                        "JDK %s is not installed: set JAVA%1$s_HOME".formatted(version)));
    }

    /** Replaces all matches of a pattern in a file of the project. */
    void edit(String file, String pattern, String replacement) throws IOException {
        var text = Files.readString(directory.resolve(file));
        assertThat(text).containsPattern(pattern);
        Files.writeString(directory.resolve(file), text.replaceAll(pattern, replacement));
    }

    /** Runs a shell command in the project, and returns all that it printed. */
    String run(String command) throws IOException, InterruptedException {
        return new BuildShell(directory, Map.of("JAVA_HOME", jdk.toString())).run(command);
    }
}
