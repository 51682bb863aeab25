package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.NOT_SIMULATED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain test that meets a limit of the simulation runs without simulation. A bug beside or behind that limit still fails. */
@Tag("slow")
class LimitVerdictTest {
    private static final String COLLECTOR = "it needs the garbage collector, which is not simulated";
    private static final String WORK = "it expects work to take time, which is not simulated";
    /** Each collection takes longer in the shared test JVM, with its large heap. */
    private static final List<String> SMALL_HEAP = List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    @TempDir
    Path home;

    @Test
    void everyWayToWaitForTheCollectorFallsBack() throws Exception {
        var results = Build.runInChildJvm(SMALL_HEAP, List.of(plain(LimitSamples.Collector.class),
                plain(LimitSamples.Heap.class, "softReferenceUntilOutOfMemory", "fillsTheHeap"),
                plain(LimitSamples.Heap.class, "allocatesForever").with("watchdog=2s")));

        assertFallBack(results.get(0), COLLECTOR, "weakReference", "weakMapUntilTimeout", "queueUntilDeadlock",
                "cleaner", "finalizerByAllocating", "collectionCount");
        results.get(0).expect("neighbor", PASSED);
        assertFallBack(results.get(1), COLLECTOR, "softReferenceUntilOutOfMemory", "fillsTheHeap");
        assertFallBack(results.get(2), COLLECTOR, "allocatesForever");
    }

    @Test
    void aTestThatAwaitsTheUnloadingOfAClassRunsWithoutTheAgent() throws Exception {
        var result = plain(LimitSamples.Unloading.class).run().expect("leaks", FAILED);
        assertThat(result.disagreements("unloads", NOT_SIMULATED)).as(result.output()).isEmpty();
    }

    @Test
    void soDoesOneThatAwaitsAnObjectOfAThreadThatHasEnded() throws Exception {
        var result = plain(LimitSamples.EndedThread.class).run().expect("leaks", FAILED);
        assertThat(result.disagreements("weakReference", NOT_SIMULATED)).as(result.output()).isEmpty();
    }

    /** The computation takes about twice the CPU time that the watchdog allows. */
    @Test
    void aLongComputationFallsBackButAnEndlessOneFails() throws Exception {
        var threads = ManagementFactory.getThreadMXBean();
        long round = LongStream.range(0, 20).map(_ -> {
            long start = threads.getCurrentThreadCpuTime();
            LimitSamples.work();
            return threads.getCurrentThreadCpuTime() - start;
        }).min().orElseThrow();
        var results = Build.runInChildJvm(List.of("-Dverdict.rounds=" + Duration.ofSeconds(2).toNanos() / round),
                Stream.of("ends", "neverEnds")
                        .map(test -> plain(LimitSamples.Computations.class, test).with("watchdog=1s", "explain=0"))
                        .toList());

        assertFallBack(results.getFirst(), "it computes for longer than detsim.watchdog allows", "ends");
        results.getLast().expect("neverEnds", FAILED);
    }

    @Test
    void workThatMustTakeTimeFallsBack() throws Exception {
        assertFallBack(plain(LimitSamples.Work.class).run().expect("neighbor", PASSED), WORK, "duration", "fileTime");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raceBesideWork", "raceBesideACollection", "deadlockBehindACollection", "leak",
        "clockAsIdentifier", "clockAsRandomSeed", "simulation"})
    void aBrokenTestStillFails(String test) throws Exception {
        plain(LimitSamples.Broken.class, test).with("seeds=10").run().expect(test, FAILED);
    }

    @Test
    void aFallbackOfTheWholeClassDoesNotHideAnotherTestsRace() throws Exception {
        plain(LimitSamples.Ordered.class).run().expect("races", FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"baseline", "budget=1ms", "forks=1", "hunt=1ms", "seed=2"})
    void noOptionChangesAVerdict(String option) throws Exception {
        var build = plain(LimitSamples.Mixed.class);
        var result = (option.equals("baseline") ? build.withBaseline(List.of(
                LimitSamples.Mixed.class.getName() + ".hasRareBugBehindTheLimit :: java.lang.IllegalStateException"))
                : build.with(option)).run().expect("hasRareBugBehindTheLimit", FAILED);

        assertThat(result.junitStatuses("isCorrect")).as(result.output()).containsExactly("SUCCESSFUL");
        assertThat(result.console()).contains("isCorrect runs without simulation: " + WORK);
    }

    private static void assertFallBack(BuildResult result, String reason, String... tests) {
        for (String test : tests) {
            assertThat(result.expect(test, NOT_SIMULATED).section(BuildResult.UNSIMULATED))
                    .anySatisfy(row -> assertThat(row).contains(test).endsWith("  " + reason));
        }
    }

    private Build plain(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("all=true", "seeds=3", "parallel=1");
    }
}
