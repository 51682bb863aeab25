package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.tests.junit.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.Events;

/** Which seeds run where, and what is made of it. */
class CheckTest {
    private final Bench bench = new Bench();
    private final Others others = new Others();

    /** Other JVMs in which some seeds are other runs, or end the JVM. */
    private final class Others extends FakeProcesses {
        private final List<Long> seeds = new CopyOnWriteArrayList<>();
        private final List<Conditions> used = new CopyOnWriteArrayList<>();
        private long different = -1;
        private long deadly = -1;

        Others() {
            super(bench);
        }

        @Override
        RunResult run(Subject subject, RunOptions options, Conditions conditions) throws ProcessDied {
            var seed = options.seed();
            used.add(conditions);
            if (options.probe().isEmpty()) {
                seeds.add(seed);
            }
            if (seed == deadly) {
                throw new ProcessDied("exited with status 1", List.of(options));
            }
            var run = super.run(subject, options, conditions);
            return seed == different ? new RunResult(seed, run.failure(), run.steps(), run.nanos(), 0xdef,
                    Recording.NONE, new TreeMap<>(), List.of(), Map.of()) : run;
        }
    }

    @BeforeEach
    void prepare() {
        bench.jvms = others;
        bench.parameters.put("detsim.check", "all");
    }

    @Test
    void allSeedsAreRunAgainTheLastOneFirst() {
        bench.parameters.put("detsim.seeds", "5");
        run("passes").assertStatistics(events -> events.succeeded(1));
        assertThat(others.seeds).containsExactly(4L, 3L, 2L, 1L, 0L);
        assertThat(others.started).containsExactly(Conditions.others().getFirst());
        assertThat(bench.err()).contains(
                "detsim: Samples$Outcomes.passes: replayed 5 of 5 seeds in reverse order in 1 forked JVM: no replay diverged (");
    }

    @Test
    void manySeedsAreSpreadOverAllConditionsAndFewAreInterpreted() {
        bench.parameters.put("detsim.seeds", "100");
        run("passes").assertStatistics(events -> events.succeeded(1));
        assertThat(others.seeds).hasSize(100);
        assertThat(others.started).containsExactlyInAnyOrderElementsOf(Conditions.others());
        assertThat(others.used).filteredOn(Conditions.others().getLast()::equals).hasSizeBetween(1, 12);
    }

    @ParameterizedTest
    @CsvSource({"10%, '10,0'", "0.1, '10,0'", "0.001, 0", "100%, '19,18,17,16,15,14,13,12,11,10,9,8,7,6,5,4,3,2,1,0'",
        "0.25, '16,12,8,4,0'", "off, ''"})
    void aShareIsEvenlySpreadAndBeginsWithTheFirst(String share, String seeds) {
        bench.parameters.put("detsim.check", share);
        run("passes").assertStatistics(events -> events.succeeded(1));
        assertThat(others.seeds.toString().replaceAll("[\\[\\] ]", "")).isEqualTo(seeds);
    }

    @Test
    void oneSeedIsCheckedToo() {
        bench.parameters.put("detsim.seed", "8402");
        run("passes").assertStatistics(events -> events.succeeded(1));
        assertThat(others.seeds).containsExactly(8402L);
    }

    @Test
    void anotherRunFailsTheTest() {
        others.different = 7;
        assertThat(message(run("passes"))).startsWith(
                """
                        seed 7 is NOT DETERMINISTIC: its replay in a forked JVM diverged. That is a bug in detsim, unless your \
                        code leaves the simulation or uses the static fields of a shared class.
                          in this sweep: step 12,345, virtual time 10.0000 s, trace hash 0123456789abcdf6: the test passed
                          in a JVM with -XX:+UseSerialGC -XX:TieredStopAtLevel=1 under load: step 12,345, \
                        virtual time 10.0000 s, trace hash 0000000000000def: the test passed
                        First difference: unknown, because one run did not record its events. Run the seed with \
                        -Ddetsim.check=all.
                        Repeat the check: run dev.detsim.tests.junit.Samples$Outcomes.passes with the VM options -Ddetsim.seed=7 \
                        -Ddetsim.check=all
                        Environment fingerprint:""");
    }

    /** Worlds may differ only while they meet at the first use of something: a seed alone does not show it. */
    @Test
    void differenceThatNoSeedShowsAloneIsLookedForBesideOthers() {
        others.different = 7;
        bench.parameters.putAll(Map.of("detsim.seed", "7", "detsim.parallel", "3"));
        run("passes").assertStatistics(events -> events.failed(1));
        assertThat(others.seeds).containsExactlyInAnyOrder(7L, 8L, 9L, 8L, 9L, 8L, 9L);
    }

    @Test
    void jvmThatDiesInTheCheckIsReported() {
        others.deadly = 7;
        assertThat(message(run("passes"))).startsWith("seed 7 was lost: the JVM that ran it exited with status 1");
    }

    @Test
    void failedAssumptionsAreTheSameRuns() {
        run("skipsEven").assertStatistics(events -> events.succeeded(1));
        assertThat(others.seeds).hasSize(20);
    }

    @Test
    void sweepThatFailedIsNotChecked() {
        assertThat(message(run("failsFromSevenOn"))).startsWith("seed 7 failed: ");
        assertThat(others.started).containsExactly(Conditions.SAME_BRIEFLY);
        assertThat(others.seeds).as("the replay and the detailed run").containsExactly(7L, 7L);
    }

    @Test
    void watchdogIsPatientWhereAllIsSlow() {
        var watchdogs = new CopyOnWriteArrayList<Long>();
        var runner = bench.runner;
        bench.runner = (options, body) -> {
            watchdogs.add(options.watchdog().toSeconds());
            return runner.run(options, body);
        };
        bench.parameters.putAll(Map.of("detsim.seeds", "1"));
        run("passes");
        assertThat(watchdogs).containsExactly(10L, 120L);
    }

    @Test
    void forksRunTheSeedsInsteadOfThisJvm() {
        bench.parameters.putAll(Map.of("detsim.check", "off", "detsim.forks", "3"));
        bench.runner = (options, _) -> {
            assertThat(Thread.currentThread().getName()).startsWith("detsim-sweep-");
            return passed(options);
        };
        run("passes").assertStatistics(events -> events.succeeded(1));
        assertThat(others.started).isNotEmpty().hasSizeLessThanOrEqualTo(3).containsOnly(Conditions.FORK);
        assertThat(others.seeds).hasSize(20);
    }

    @Test
    void fewerSeedsThanForksTakeFewerForks() {
        bench.parameters.putAll(Map.of("detsim.check", "off", "detsim.forks", "3", "detsim.seed", "4"));
        run("passes").assertStatistics(events -> events.succeeded(1));
        assertThat(others.started).containsExactly(Conditions.FORK);
    }

    @Test
    void lostSeedsDoNotEndTheSweep() {
        bench.parameters.putAll(Map.of("detsim.check", "off", "detsim.forks", "1"));
        others.deadly = 3;
        assertThat(message(run("passes"))).startsWith("seed 3 was lost: the JVM that ran it exited with status 1\n");
        assertThat(bench.err()).contains("ran 19 of 20 seeds", "0 failed, seeds whose JVM died: 3");
    }

    private static RunResult passed(RunOptions options) {
        return new RunResult(options.seed(), Optional.empty(), 1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(),
                Map.of());
    }

    private Events run(String method) {
        return bench.run(selectMethod(Samples.Outcomes.class, method, "dev.detsim.Sim")).testEvents();
    }

    private static String message(Events events) {
        return events.failed().stream().map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().toString()).findFirst().orElseThrow();
    }
}
