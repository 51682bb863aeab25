package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corpus plans of format 1 fail again, although the accesses that they count have changed. */
class OldCorpusTest {
    private static final Path CORPUS = Path.of("src/test/resources/kept/corpus-format-1");

    private static Optional<String> failure(Path plan, String name) throws IOException {
        return Simulator.plan(plan).result(_ -> {
            if (name.startsWith("countsPlainSeats")) {
                new OldCorpus().countsPlainSeats();
            } else {
                new OldCorpus().sellsTheLastSeatOnce();
            }
        }).failure().map(Throwable::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sellsTheLastSeatOnce-3", "countsPlainSeats-1"})
    void reproducesItsFailure(String name, @TempDir Path directory) throws IOException {
        Path plan = CORPUS.resolve(OldCorpus.class.getName() + "." + name + ".txt");
        Path again =
                Files.writeString(directory.resolve("plan.txt"), PlanText.of(PlanText.parse(Files.readString(plan))));

        assertThat(failure(plan, name)).contains("overbooked");
        assertThat(failure(again, name)).as("written again").contains("overbooked");
    }
}
