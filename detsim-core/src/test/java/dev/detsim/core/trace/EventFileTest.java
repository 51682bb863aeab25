package dev.detsim.core.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Event files in a project that depends on the core alone: these tests have no detsim-runner on their class path. */
class EventFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"run.html", "RUN.HTML"})
    void theViewerNeedsTheRunnerAndAnExistingFileIsKept(String name, @TempDir Path directory) throws IOException {
        Path page = Files.writeString(directory.resolve(name), "an earlier run");
        var plan = new RecordingPlan(0, Optional.of(page.toString()));
        assertThatIllegalStateException().isThrownBy(() -> new Recorder(plan))
                .withMessageContaining("[" + page + "]: expected dev.detsim:detsim-runner on the class path");
        assertThat(page).hasContent("an earlier run");
    }

    @Test
    void theTableNeedsOnlyTheCore(@TempDir Path directory) {
        Path table = directory.resolve("run.txt");
        new Recording(List.of(new TraceEvent(1, 5, "n", "main", Kind.OUTPUT, "hello")), 1, Folds.NONE)
                .writeTo(table.toString(), "", 1, Optional.empty());
        assertThat(table).content().endsWith("\n0.000000005\t1\tn\tmain\tOUTPUT\t\t\thello\n");
    }
}
