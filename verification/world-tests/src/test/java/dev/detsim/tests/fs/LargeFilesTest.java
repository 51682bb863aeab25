package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files can be larger than the heap, and the size of the heap changes neither their bytes nor the trace hash. */
@Tag("slow")
class LargeFilesTest {
    @Test
    void aSmallHeapGivesTheSameRunsAndAVerdictBeyondItsLimit(@TempDir Path home) throws Exception {
        Path temporary = Files.createDirectory(home.resolve("tmp"));
        var lines = AnotherJvm.of(LargeFiles.class).withAgent().options("-Xmx96m", "-Djava.io.tmpdir=" + temporary)
                .run().succeeded();
        String use = LargeFiles.simulatedUse();
        assertThat(use).startsWith(LargeFiles.use(home).toString());
        assertThat(lines).contains("use: " + use).filteredOn(("power: " + LargeFiles.powerFailure())::equals)
                .hasSize(2);
        assertThat(lines).filteredOn(line -> line.startsWith("limit: ")).singleElement().asString()
                .contains("EscapeError", "MB in the files of all running seeds", "raise -Xmx");
        assertThat(temporary).isEmptyDirectory();
    }
}
