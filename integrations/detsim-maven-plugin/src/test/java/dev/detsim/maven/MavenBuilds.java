package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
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

    private MavenBuilds(Path folder) {
        this.folder = folder;
    }

    /** Installs detsim if necessary. It builds a copy, because the modules of this build are in use. */
    static MavenBuilds in(Path folder) throws IOException, InterruptedException {
        var builds = new MavenBuilds(folder);
        if (!IS_INSTALLED) {
            copy(MODULE.resolve("../..").normalize(), folder.resolve("detsim"));
            assertThat(builds.maven(folder.resolve("detsim"), "-Pinstall", "-Dmaven.javadoc.skip=true",
                    "-Dmaven.source.skip=true"))
                    .contains("BUILD SUCCESS");
        }
        return builds;
    }

    /** Returns a new copy of a test project. */
    Path project(String name) throws IOException {
        var copy = Files.createTempDirectory(folder, name).resolve(name);
        copy(MODULE.resolve("src/test/projects").resolve(name), copy);
        return copy;
    }

    /** Runs Maven in a project, and returns its output. */
    String maven(Path project, String... arguments) throws IOException, InterruptedException {
        return run(project,
                Stream.concat(Stream.of(MVN, "-B", "-Dmaven.repo.local=" + REPOSITORY), Stream.of(arguments)).toList());
    }

    /** Runs the first {@code reproduce:} command of a build's output in a shell, and returns its output. */
    String reproduce(Path project, String printed) throws IOException, InterruptedException {
        return run(project, List.of("sh", "-c", MVN + found("reproduce: mvn( .*)", printed)));
    }

    /** Returns the first group of a pattern that the text must contain. */
    static String found(String pattern, String text) {
        var matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(pattern).isTrue();
        return matcher.group(1);
    }

    private String run(Path project, List<String> command) throws IOException, InterruptedException {
        var output = Files.createTempFile(folder, "maven", ".txt");
        new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start().waitFor();
        return Files.readString(output);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            files.filter(file -> Stream.of("target", ".git").noneMatch(
                    name -> Stream.of(from.relativize(file).toString().split("/", -1)).anyMatch(name::equals)))
                    .forEach(file -> copyOne(file, to.resolve(from.relativize(file).toString())));
        }
    }

    private static void copyOne(Path file, Path to) {
        try {
            Files.copy(file, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
