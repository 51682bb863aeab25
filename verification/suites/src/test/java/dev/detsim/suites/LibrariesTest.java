package dev.detsim.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.suites.libraries.BrokenPromises;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Worlds show what libraries do to threads that meet at the wrong moment; the table is left in {@code target/libraries.md}. */
class LibrariesTest {
    /** Stops at the first failing seed of each library, which is usually among the first 20. */
    @Test
    void eachBrokenPromiseIsFound() throws IOException, InterruptedException {
        assertAllAreFound(rows(1));
    }

    @LongTest(quickForm = "eachBrokenPromiseIsFound")
    @Test
    void eachBrokenPromiseIsFoundWithinAThousandSeeds() throws IOException, InterruptedException {
        var rows = rows(1000);
        Files.write(Path.of("target", "libraries.md"), rows);
        assertAllAreFound(rows);
    }

    private static List<String> rows(int mostFailures) throws IOException, InterruptedException {
        return AnotherJvm.of(BrokenPromises.class, "1000", Integer.toString(mostFailures)).withAgent().run().succeeded()
                .stream()
                .filter(line -> line.startsWith("| ")).toList();
    }

    private static void assertAllAreFound(List<String> rows) {
        assertThat(rows).hasSize(9).noneMatch(row -> row.split("\\|")[2].strip().equals("0"));
    }
}
