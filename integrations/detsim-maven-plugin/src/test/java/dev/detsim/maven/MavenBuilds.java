package dev.detsim.maven;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.BuildShell;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Maven on copies of the test projects, against an installed detsim. */
final class MavenBuilds {
    static final String GOAL = "dev.detsim:detsim-maven-plugin:";
    private static final String MVN = System.getProperty("maven.home") + "/bin/mvn";
    private static final Path MODULE = Path.of("").toAbsolutePath();
    /** Whether {@code mvn -Pinstall} has just installed this build into Maven's own local repository. */
    private static final boolean IS_INSTALLED = Boolean.getBoolean("installed");
    /** It keeps what Maven has loaded until the next clean build. */
    private static final Path REPOSITORY =
            IS_INSTALLED ? Path.of(System.getProperty("localRepository")) : MODULE.resolve("target/repository");

    private final Path folder;
    private final Map<String, String> variables;

    private MavenBuilds(Path folder, Map<String, String> variables) {
        this.folder = folder;
        this.variables = variables;
    }

    /** Installs detsim if necessary. It builds a copy, because the modules of this build are in use. */
    static MavenBuilds in(Path folder) throws IOException, InterruptedException {
        var builds = new MavenBuilds(folder, Map.of("MAVEN_OPTS", BuildShell.SHORT_LIVED));
        if (!IS_INSTALLED) {
            copy(MODULE.resolve("../..").normalize(), folder.resolve("detsim"));
            assertThat(builds.maven(folder.resolve("detsim"), "-Pinstall", "-Dmaven.javadoc.skip=true",
                    "-Dmaven.source.skip=true"))
                    .contains("BUILD SUCCESS");
        }
        return builds;
    }

    /** Returns builds in which all JVMs use C1. Otherwise only Maven's own does, and detsim chooses the compiler for the tests. */
    MavenBuilds withC1() {
        return new MavenBuilds(folder, Map.of("JAVA_TOOL_OPTIONS", BuildShell.SHORT_LIVED));
    }

    /** Returns builds that inherit one more environment variable. */
    MavenBuilds with(String variable, String value) {
        var all = new HashMap<>(variables);
        all.put(variable, value);
        return new MavenBuilds(folder, all);
    }

    /** Returns a new copy of a test project. */
    Path project(String name) throws IOException {
        var copy = Files.createTempDirectory(folder, name).resolve(name);
        copy(MODULE.resolve("src/test/projects").resolve(name), copy);
        return copy;
    }

    /** Runs Maven in a project, and returns its output. */
    String maven(Path project, String... arguments) throws IOException, InterruptedException {
        return run(project, command(arguments));
    }

    private static List<String> command(String... arguments) {
        return Stream.concat(Stream.of(MVN, "-B", "-Dmaven.repo.local=" + REPOSITORY), Stream.of(arguments)).toList();
    }

    /** Runs Maven, asks it to end at the first line that matches a pattern, and returns the later output. */
    String stoppedAt(String pattern, Path project, String... arguments) throws IOException {
        var builder = new ProcessBuilder(command(arguments)).directory(project.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        var maven = builder.start();
        try (var output = maven.inputReader()) {
            assertThat(output.lines().anyMatch(Pattern.compile(pattern).asPredicate())).as(pattern).isTrue();
            var children = maven.descendants().toList();
            maven.toHandle().destroy();
            children.forEach(ProcessHandle::destroy);
            return output.lines().collect(Collectors.joining("\n"));
        } finally {
            maven.destroyForcibly();
        }
    }

    /** Runs the first {@code reproduce:} command of a build's output in a shell, and returns its output. */
    String reproduce(Path project, String printed) throws IOException, InterruptedException {
        return run(project, List.of("sh", "-c", MVN + found("reproduce: mvn( .*)", printed)));
    }

    private String run(Path project, List<String> command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command).directory(project.toFile());
        builder.environment().putAll(variables);
        return ProcessResult.of(builder).output();
    }

    /** Adds the files of a directory to another one, without build output. */
    static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            files.filter(file -> Stream.of("target", ".git").noneMatch(
                    name -> Stream.of(from.relativize(file).toString().split("/", -1)).anyMatch(name::equals)))
                    .forEach(file -> copyOne(file, to.resolve(from.relativize(file).toString())));
        }
    }

    private static void copyOne(Path file, Path to) {
        try {
            if (Files.isDirectory(file)) {
                Files.createDirectories(to);
            } else {
                Files.copy(file, to);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
