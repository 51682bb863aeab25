package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.JRE;

/** All worlds share the file system of the JDK's classes, which Groovy lists when it starts. Later JDKs keep no order of lookups. */
@EnabledOnJre(JRE.JAVA_25)
class RuntimeImageTest {
    private static final Path DIRECTORY = Path.of(URI.create("jrt:/java.base/java/util/zip"));

    @Test
    void aListingDoesNotDependOnEarlierLookups() throws IOException {
        assertThat(DIRECTORY.resolve("ZipFile.class")).exists();
        var simulated = new ArrayList<String>();
        Simulator.seed(0).run(_ -> simulated.addAll(names()));
        assertThat(simulated).isSorted().containsExactlyInAnyOrderElementsOf(names());
    }

    private static List<String> names() throws IOException {
        try (var files = Files.list(DIRECTORY)) {
            return files.map(Path::toString).toList();
        }
    }
}
