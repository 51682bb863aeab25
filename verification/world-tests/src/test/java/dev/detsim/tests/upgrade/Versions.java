package dev.detsim.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The compiled versions of a program, each in a directory of its own. */
final class Versions {
    private static final Path SOURCES = Path.of("src/test/resources/upgrade");

    private Versions() {
    }

    /** Compiles a version; the directory with its classes. */
    static Path compiled(String version, Path to) throws IOException {
        Path classes = Files.createDirectories(to.resolve(version));
        try (Stream<Path> files = Files.walk(SOURCES.resolve(version))) {
            List<String> sources = files.map(Path::toString).filter(file -> file.endsWith(".java")).sorted().toList();
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, Stream.concat(
                    Stream.of("-proc:none", "-d", classes.toString()), sources.stream()).toArray(String[]::new)))
                    .isZero();
        }
        return classes;
    }
}
