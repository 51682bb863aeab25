package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corpus plans of format 1 count accesses as they were counted when the plans were written. */
class OldCorpusTest {
    private static final Path CORPUS = Path.of("src/test/resources/kept/corpus-format-1");

    private static RunPlan plan(String name) throws IOException {
        return PlanText.parse(Files.readString(CORPUS.resolve(OldCorpus.class.getName() + "." + name + ".txt")));
    }

    private static Optional<String> failure(RunPlan plan) {
        return Worlds.run(RunOptions.of(plan), _ -> {
            if (plan.test().endsWith("countsPlainSeats")) {
                new OldCorpus().countsPlainSeats();
            } else {
                new OldCorpus().sellsTheLastSeatOnce();
            }
        }).failure().map(Throwable::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sellsTheLastSeatOnce-3", "countsPlainSeats-1"})
    void reproducesItsFailure(String name) throws IOException {
        assertThat(failure(plan(name))).contains("overbooked");
        assertThat(failure(PlanText.parse(PlanText.of(plan(name))))).as("written again").contains("overbooked");
    }
}
