package dev.detsim.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a task does without a cluster. */
class UnitTaskTest {
    private static UnitTask task(String script) {
        return new UnitTask(4, "2026-12-24T00:00:00Z", List.of("sh", "-c", script));
    }

    @Test
    void theCommandLearnsWhichUnitItIsAndItsFilesComeBack() {
        var result =
                task("""
                        cat "$DETSIM_RESULTS/date.txt" > "$DETSIM_RESULTS/began"
                        printf '{"status": "done", "text": "%s"}\\n' "$DETSIM_SHARD of $DETSIM_SHARDS" \
                            > "$DETSIM_RESULTS/shard-3.jsonl"
                        echo "detsim: [shard=3 status=done] the console is not read"
                        """)
                        .run(3, (_, _) -> new String[0]);
        assertThat(result).isEqualTo(new UnitResult(3,
                Map.of("began", "2026-12-24T00:00:00Z", "date.txt", "2026-12-24T00:00:00Z", "shard-3.jsonl",
                        "{\"status\": \"done\", \"text\": \"3 of 4\"}\n"),
                "3 of 4"));
    }

    @Test
    void aCommandThatFailsIsNamedWithWhatItSaid() {
        assertThatThrownBy(() -> task("echo no such class; exit 7").run(2, (_, _) -> new String[0]))
                .hasMessageContainingAll(
                        "shard 2: [sh, -c, echo no such class; exit 7] exited with status 7: expected 0",
                        "no such class");
    }

    /** Or this one never ends. */
    @Test
    void theDriverHearsOfAFailureAtOnceAndTheCommandOfThoseBeforeIt() {
        var said = new ArrayList<String>();
        var result = task("""
                echo '{"status": "seed-failed", "text": "seed 7 failed: not done"}' > "$DETSIM_RESULTS/shard-3.jsonl"
                until [ -e "$DETSIM_RESULTS/Test.fails/unit-1-2-failed-a.txt" ]; do :; done
                """).run(3, (unit, line) -> {
            said.add(unit + line);
            return line.isEmpty() ? new String[0] : new String[] {"Test.fails/unit-1-2-failed-a.txt"};
        });
        assertThat(said).startsWith("3").contains("3seed 7 failed: not done");
        assertThat(result.files()).containsOnlyKeys("date.txt", "shard-3.jsonl");
    }

    @Test
    void anEventThatIsHalfWrittenIsReadOnceItIsComplete(@TempDir Path folder) throws IOException {
        var events = new ShardEvents(folder, 1);
        assertThat(events.next()).isEmpty();
        var file = Files.writeString(folder.resolve("shard-1.jsonl"), "{\"text\": \"5 µs\"}\n{\"status\": \"do");
        assertThat(events.next()).containsExactly(new ShardEvents.Event(false, "5 µs"));
        Files.writeString(file, "ne\", \"text\": \"ran\"}\n", StandardOpenOption.APPEND);
        assertThat(events.next()).containsExactly(new ShardEvents.Event(true, "ran"));
        assertThat(events.next()).isEmpty();
    }

    @Test
    void unitsWithFailuresAreKnownToThoseAfterThem(@TempDir Path folder) {
        var results = new Results(folder);
        Map.of(1, 0, 2, 10, 3, 1).forEach((unit, failed) -> results.keep(
                new UnitResult(unit, Map.of("Test.fails/unit-%d-%d-failed-a.txt".formatted(unit, failed), "all"), "")));
        assertThat(results.failedBefore(3)).containsExactly("Test.fails/unit-2-10-failed-a.txt");
        assertThat(results.failedBefore(2)).isEmpty();
    }

    @Test
    void theDriverAnswersWhileItStoresResults(@TempDir Path folder) {
        var storing = CompletableFuture.runAsync(() -> IntStream.range(0, 300).forEach(unit -> new Results(folder)
                .keep(new UnitResult(unit, Map.of("unit-%d-1-failed-a.txt".formatted(unit), "all"), ""))));
        while (!storing.isDone()) {
            assertThat(new Results(folder).failedBefore(300)).noneMatch(name -> name.endsWith(".part"));
        }
        storing.join();
        assertThat(new Results(folder).failedBefore(300)).hasSize(300);
    }

    /** An executor that is killed ends nothing by itself. */
    @Test
    void theCommandEndsWithTheTaskThatHasStartedIt() throws Exception {
        var process = UnitProcess.guarded(List.of("sh", "-c", "echo $$; exec tail -f /dev/null")).start();
        var child = ProcessHandle.of(Long.parseLong(process.inputReader().readLine())).orElseThrow();
        process.getOutputStream().close();
        assertThat(child.onExit().get().isAlive()).isFalse();
        assertThat(process.waitFor()).isNotZero();
    }

    @Test
    void unitsThatAreDoneAreNotRunAgain(@TempDir Path folder) {
        var results = new Results(folder.resolve("sweep"));
        var date = results.date();
        results.keep(new UnitResult(1, Map.of("Test.passes/unit-1-0-failed.txt", "all"), ""));
        assertThat(folder.resolve("sweep/Test.passes/unit-1-0-failed.txt")).hasContent("all");
        var later = new Results(folder.resolve("sweep"));
        assertThat(later.missing(3)).containsExactly(0, 2);
        assertThat(later.date()).isEqualTo(date);
    }

    @Test
    void withoutACommandItSaysWhatItNeeds() {
        assertThatThrownBy(() -> SparkUnits.main(new String[] {"400", "sweep-17"}))
                .hasMessageContaining("[400 sweep-17]: expected the number of shards, a results directory");
    }
}
