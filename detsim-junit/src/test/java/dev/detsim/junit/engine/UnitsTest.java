package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.RunResult;
import dev.detsim.runner.common.exchange.Json;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;

/** Twenty seeds in four jobs, and the report on all. */
class UnitsTest {
    @TempDir
    private Path parent;

    /** A job, with a machine of its own. */
    private final class Job {
        final Bench bench = new Bench();

        Job(String unit) {
            bench.parameters.put("detsim.shards", "4");
            bench.parameters.put("detsim.shard", unit);
            bench.parameters.put("detsim.results", parent.resolve("results").toString());
            bench.parameters.put("detsim.explain", "0");
            bench.parameters.put("detsim.counters", "true");
        }

        Optional<String> run(String method) {
            return bench.run(selectMethod(Samples.Outcomes.class, method, "dev.detsim.Sim")).testEvents().finished()
                    .map(event -> event.getRequiredPayload(TestExecutionResult.class)).findFirst().orElseThrow()
                    .getThrowable().map(Throwable::toString);
        }
    }

    private void runAll(String method) {
        IntStream.of(3, 0, 2, 1).forEach(unit -> assertThat(new Job(Integer.toString(unit)).run(method)).isEmpty());
    }

    private Job whole() {
        var bench = new Job("0");
        bench.bench.parameters.keySet()
                .removeIf(name -> name.startsWith("detsim.shard") || name.equals("detsim.results"));
        return bench;
    }

    private List<Path> files() throws IOException {
        try (var files = Files.walk(parent.resolve("results"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("unit-")).sorted().toList();
        }
    }

    @Test
    void eachJobRunsItsShareAndLeavesOneFile() throws IOException {
        var job = new Job("1");
        assertThat(job.run("passes")).isEmpty();
        assertThat(job.bench.seeds()).containsExactly(5L, 6L, 7L, 8L, 9L);
        assertThat(files()).singleElement().satisfies(file -> assertThat(job.bench.err())
                .contains(
                        "detsim: [shard=1 status=done] Samples$Outcomes.passes: ran 5 of seeds 5 to 9, 0 failed; the results are in "
                                + file));
    }

    /** The Spark driver reads this file. */
    @Test
    void eachJobRecordsItsEventsAsJsonLines() throws IOException {
        new Job("1").run("failsFromSevenOn");
        var events = Files.readAllLines(parent.resolve("results/shard-1.jsonl")).stream()
                .map(line -> (Map<?, ?>) Json.read(line)).toList();
        assertThat(events).extracting(event -> event.get("shard") + " " + event.get("status") + " " + event.get("seed"))
                .containsExactly("1 seed-failed 7", "1 done null");
        assertThat(events)
                .allMatch(event -> (Samples.Outcomes.class.getName() + ".failsFromSevenOn").equals(event.get("test")));
    }

    /** Only the lines about time differ. */
    @Test
    void theReportOnAllIsThatOfOneJvm() throws IOException {
        for (var method : List.of("passes", "failsFromSevenOn", "skipsEven")) {
            runAll(method);
            var merged = new Job("merge");
            merged.bench.parameters.put("detsim.hashes", parent.resolve("merged").toString());
            var one = whole();
            one.bench.parameters.put("detsim.hashes", parent.resolve("one").toString());
            assertThat(merged.run(method).map(UnitsTest::withoutOptions))
                    .isEqualTo(one.run(method).map(UnitsTest::withoutOptions));
            assertThat(parent.resolve("merged")).hasSameTextualContentAs(parent.resolve("one"));
            assertThat(withoutTimes(merged.bench.err())).isEqualTo(withoutTimes(one.bench.err()));
        }
    }

    private static String withoutOptions(String report) {
        return report.replaceFirst("(?m)^Options: .*", "");
    }

    private static List<String> withoutTimes(String err) {
        return err.lines().filter(line -> !line.contains("seeds/s") && !line.startsWith("  heap"))
                .map(line -> line.replaceFirst(" in [\\d.]+ m?s", "")).toList();
    }

    @Test
    void theReportRunsNothingButWhatItExplains() {
        runAll("failsFromSevenOn");
        var merged = new Job("merge");
        assertThat(merged.run("failsFromSevenOn")).get().asString().startsWith("seed 7 failed");
        assertThat(merged.bench.seeds()).containsExactly(7L);
    }

    /** What the jobs have found is compared with runs in other JVMs. */
    @Test
    void theReportChecksSeedsAgain() {
        runAll("passes");
        var merged = new Job("merge");
        merged.bench.parameters.put("detsim.check", "25%");
        assertThat(merged.run("passes")).isEmpty();
        assertThat(merged.bench.seeds()).containsExactly(16L, 12L, 8L, 4L, 0L);
        var other = new Job("merge");
        other.bench.parameters.put("detsim.check", "25%");
        other.bench.runner = (options, body) -> {
            var run = other.bench.worlds.run(options, body);
            return new RunResult(run.seed(), run.failure(), run.steps(), run.nanos(), run.hash() + run.seed() / 8,
                    run.recording(), run.counters(), run.leftovers(), run.tests());
        };
        assertThat(other.run("passes")).get().asString().contains("is NOT DETERMINISTIC");
    }

    @Test
    void shardsMergeWhicheverWayTheirJobsGotTheOptions() {
        IntStream.range(0, 4).forEach(shard -> {
            var job = whole();
            job.bench.environment.putAll(Map.of("DETSIM_SHARDS", "4", "DETSIM_SHARD", Integer.toString(shard),
                    "DETSIM_RESULTS", parent.resolve("results").toString(), "DETSIM_DELAYS", "random"));
            assertThat(job.run("passes")).isEmpty();
        });
        var merged = new Job("merge");
        merged.bench.parameters.put("detsim.delays", "random");
        assertThat(merged.run("passes")).isEmpty();
        assertThat(merged.bench.err()).contains("ran 20 of 20 seeds");
    }

    @Test
    void unitsWithoutResultsAreNamed() {
        new Job("1").run("passes");
        new Job("3").run("passes");
        assertThat(new Job("merge").run("passes")).get().asString()
                .contains("2 of 4 shards have no results yet: 0, 2. Expected results from all shards.",
                        "detsim.shard=0");
    }

    /** A report on a failure needs no unit after it. */
    @Test
    void aJobStopsOnceEnoughSeedsBeforeItsOwnHaveFailed() throws IOException {
        new Job("0").run("passes");
        new Job("1").run("failsFromSevenOn");
        var late = new Job("2");
        assertThat(late.run("failsFromSevenOn")).isEmpty();
        assertThat(late.bench.err()).contains("because enough seeds failed in earlier shards");
        assertThat(late.bench.seeds()).isEmpty();
        assertThat(files()).hasSize(2);
        new Job("0").run("failsFromSevenOn");
        assertThat(new Job("merge").run("failsFromSevenOn")).get().asString().startsWith("seed 7 failed");
    }

    @Test
    void aUnitThatRunsTwiceLeavesOneFile() throws IOException {
        new Job("2").run("passes");
        var once = files();
        new Job("2").run("passes");
        assertThat(files()).isEqualTo(once).hasSize(1);
    }

    @Test
    void aUnitThatTakesTwoCoursesIsReportedAsWhatItIs() {
        runAll("passes");
        var other = new Job("2");
        var runs = new AtomicInteger();
        other.bench.runner = (options, body) -> {
            var run = other.bench.worlds.run(options, body);
            return new RunResult(run.seed(), run.failure(), run.steps(), run.nanos(),
                    run.hash() + runs.incrementAndGet() / 3, run.recording(), run.counters(), run.leftovers(),
                    run.tests());
        };
        other.run("passes");
        assertThat(new Job("merge").run("passes")).get().asString().contains(
                "shard 2 ran twice with different results: seed 12 passed after",
                "is not simulated");
    }

    @Test
    void resultsOfAnotherSweepAreRefused() {
        runAll("passes");
        var merged = new Job("merge");
        merged.bench.parameters.put("detsim.seeds", "40");
        assertThat(merged.run("passes")).get().asString().contains("has results of a different sweep", "seeds 0 to 19",
                "expected [", "seeds 0 to 39");
    }

    /** What a worker that was killed has left. */
    @Test
    void aPartOfAFileCountsAsNothing() throws IOException {
        runAll("passes");
        var whole = files().getFirst();
        Files.writeString(whole.resolveSibling("unit-0-123.part"), "detsim results 1\nsweep");
        assertThat(new Job("merge").run("passes")).isEmpty();
        Files.writeString(whole, Files.readString(whole).substring(0, 300));
        assertThat(new Job("merge").run("passes")).get().asString().contains(whole.toString(),
                "delete the file and run its shard again");
    }

    @Test
    void aJobThatNobodyHasNumberedSaysWhatItNeeds() {
        var job = new Job("");
        assertThat(job.run("passes")).get().asString().contains(
                "detsim.shards is [4], but this job has no shard number",
                "JOB_COMPLETION_INDEX", "detsim.shard=merge");
        job.bench.environment.put("PARALLEL_SEQ", "4");
        assertThat(job.run("passes")).isEmpty();
        assertThat(job.bench.seeds()).containsExactly(15L, 16L, 17L, 18L, 19L);
    }
}
