package dev.detsim.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.suites.libraries.BrokenPromises;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds show what libraries do to threads that meet at the wrong moment; the table is left in {@code target/libraries.md}. */
@Tag("proof")
class LibrariesTest {
    @Test
    void eachBrokenPromiseIsFoundWithinAThousandSeeds() throws IOException, InterruptedException {
        var rows = AnotherJvm.run(List.of("-javaagent:" + System.getProperty("agent")), BrokenPromises.class,
                List.of("1000")).succeeded().stream().filter(line -> line.startsWith("| ")).toList();
        Files.write(Path.of("target", "libraries.md"), rows);
        assertThat(rows).hasSize(9).noneMatch(row -> row.split("\\|")[2].strip().equals("0"));
    }
}
