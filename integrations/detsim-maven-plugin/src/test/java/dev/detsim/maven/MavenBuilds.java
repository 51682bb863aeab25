package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs Maven on copies of the test projects, against an installed detsim. */
final class MavenBuilds {
    static final String GOAL = "dev.detsim:detsim-maven-plugin:";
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
        copy(MODULE.resolve("src/test/projects").resolve(name), folder.resolve(name));
        return folder.resolve(name);
    }

    /** Runs Maven in a project, and returns its output. */
    String maven(Path project, String... arguments) throws IOException, InterruptedException {
        var command = Stream.concat(Stream.of(System.getProperty("maven.home") + "/bin/mvn", "-B",
                "-Dmaven.repo.local=" + REPOSITORY), Stream.of(arguments)).toList();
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
