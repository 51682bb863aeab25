package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Leftover;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanResult.Kind;
import dev.detsim.core.plan.PlanSearch;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plan brings its failure back after an edit of the program, or says why it cannot. */
class PlanSearchTest {
    private static final String DELAY = "delay test at call AtomicInteger.decrementAndGet #1 in "
            + SeatDesks.Original.class.getName() + ".book() visit 1 for 5000000ns\n";
    private static final RunPlan TRIGGER = PlanText
            .parse("seed 1\nswitches accesses 0 starts 0 others 0\ndelays listed\n" + DELAY + "schedule calm");

    private final List<RunPlan> runs = new ArrayList<>();
    @TempDir
    private Path directory;

    private static SimBody body(Class<? extends SeatDesks.Desk> desk) {
        return _ -> desk.getDeclaredConstructor().newInstance().sell();
    }

    /** Returns the plan of the original failure, as if {@code edited} were the next version of the same class. */
    static String saved(Class<? extends SeatDesks.Desk> edited) {
        RunResult failed = Worlds.run(RunOptions.of(TRIGGER), body(SeatDesks.Original.class));
        assertThat(failed.failure()).get().asString().contains("overbooked");
        return PlanText.of(TRIGGER, failed).replace(SeatDesks.Original.class.getName(), edited.getName());
    }

    private PlanResult search(String text, Function<RunOptions, RunResult> runner) {
        SavedPlan saved = SavedPlan.parse(text);
        runs.clear();
        return new PlanSearch(saved, RunOptions.of(saved.plan()), options -> {
            runs.add(options.plan());
            return runner.apply(options);
        }, _ -> {}).run(_ -> Optional.empty());
    }

    private PlanResult search(Class<? extends SeatDesks.Desk> desk, UnaryOperator<String> edit) {
        return search(edit.apply(saved(desk)), options -> Worlds.run(options, body(desk)));
    }

    private PlanResult search(Class<? extends SeatDesks.Desk> desk) {
        return search(desk, UnaryOperator.identity());
    }

    /** Makes a plan look like one that an earlier release wrote with {@code planTo}. */
    private static String unstated(String plan) {
        return plan.replaceFirst(", checksum \\w+", "").replaceFirst("(?m)^failure .*\n", "");
    }

    @Test
    void aPlanThatStillFailsRunsOnce() {
        assertThat(search(SeatDesks.Original.class).line("p")).isEqualTo("detsim: the plan p fails as written");
        assertThat(runs).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(classes = {SeatDesks.AddedLine.class, SeatDesks.OtherOperation.class, SeatDesks.Renamed.class,
        SeatDesks.Extracted.class, SeatDesks.Slower.class})
    void theFailureReturnsAfterAnEdit(Class<? extends SeatDesks.Desk> desk) {
        PlanResult result = search(desk);

        assertThat(result.line("p")).startsWith("detsim: the plan p fails again in variant ");
        assertThat(Worlds.run(RunOptions.of(result.plan()), body(desk)).failure()).get().asString()
                .contains("overbooked");
        assertThat(search(desk).plan()).as("a second search").isEqualTo(result.plan());
    }

    @Test
    void aFixedBugPassesABoundedNumberOfVariants() {
        assertThat(search(SeatDesks.Fixed.class).line("p")).isEqualTo("detsim: the plan p passes all 100 variants");
        assertThat(runs).hasSize(102).allMatch(plan -> plan.seed() == 1 && plan.settings().equals(TRIGGER.settings()));
    }

    @Test
    void longRunsGetFewerVariants() {
        RunResult run = Worlds.run(RunOptions.of(0), _ -> {});
        RunResult endless = new RunResult(0, run.failure(), 1_000_000, 0, 0, run.recording(), run.counters(), List.of(),
                run.tests());

        assertThat(search("failure java.lang.Error", _ -> endless).detail()).isEqualTo(" all 20 variants");
    }

    /** The fix shortens the run, which then ends before the fault of the plan. */
    @Test
    void aPlanWhoseFaultAFixAvoidsIsWorthKeeping() {
        RunPlan crash = PlanText.parse("seed 1\nfaults listed\nfault kill store at 5s for 1s\n");
        String plan = PlanText.of(crash, Worlds.run(RunOptions.of(crash), storeThatWorksFor(10_000)));

        assertThat(search(plan, options -> Worlds.run(options, storeThatWorksFor(10))).line("p"))
                .startsWith("detsim: the plan p passes all 100 variants, but the run ended without [fault kill store")
                .contains("does not verify a fix. Keep it");
        assertThat(search(plan, options -> Worlds.run(options, storeThatWorksFor(10_000))).kind())
                .isEqualTo(PlanResult.Kind.FAILS);
    }

    private static SimBody storeThatWorksFor(long millis) {
        return sim -> {
            var starts = new AtomicInteger();
            Node store = sim.node("store").main(() -> {
                starts.incrementAndGet();
                Thread.sleep(Long.MAX_VALUE);
            }).start();
            sim.faults(Faults.swarm(), List.of(store));
            Thread.sleep(millis);
            assertThat(starts).hasValueLessThan(2);
        };
    }

    @Test
    void aPlanWhoseMethodIsGoneIsInconclusive() {
        assertThat(search(SeatDesks.FixedAndRenamed.class).line("p"))
                .startsWith(
                        "detsim: warning: the plan p is inconclusive: the run no longer reaches the method of [delay");
    }

    @Test
    void aCallerThatStillRunsDoesNotStandInForAMissingMethod() {
        String caller = " after call AtomicInteger.get #1 in " + SeatDesks.Desk.class.getName() + ".check() visit 1";

        assertThat(search(SeatDesks.FixedAndRenamed.class, plan -> plan.replace(" visit 1", caller)).detail())
                .contains("no longer reaches the method");
    }

    @Test
    void anotherBugInAVariantFailsThePlan() {
        PlanResult result = search(SeatDesks.OtherBug.class);
        assertThat(result.line("p")).containsSubsequence("fails in variant", "but not with its stated failure");
        assertThat(result.run().failure()).get().asString().contains("a call was not counted");
    }

    @Test
    void aRewordedFailureFailsThePlan() {
        PlanResult result = search(SeatDesks.Reworded.class);
        assertThat(result.kind()).isEqualTo(Kind.FAILS);
        assertThat(result.run().failure()).get().asString().contains("a seat was sold twice");
    }

    @Test
    void anUnshrunkPlanWhoseMethodsAreGoneNoLongerApplies() {
        String delays = IntStream.rangeClosed(1, 9).mapToObj(visit -> DELAY.replace("visit 1", "visit " + visit))
                .collect(Collectors.joining());

        assertThat(search("failure java.lang.Error\ndelays listed\n" + delays,
                options -> Worlds.run(options, body(SeatDesks.FixedAndRenamed.class))).line("p"))
                .contains("is inconclusive: the run no longer reaches the method");
    }

    @Test
    void anotherFailureAsWrittenIsAFailure() {
        assertThat(search(SeatDesks.Original.class, plan -> plan.replace("overbooked", "sold out")).line("p"))
                .contains("fails as written, but not with its stated failure");
    }

    @Test
    void aVariantFailsAnEditedPlan() {
        assertThat(search(SeatDesks.Original.class, plan -> plan.replace(DELAY, "")).kind()).isEqualTo(Kind.FAILS);
    }

    @Test
    void anEditedPlanThatTheUserNamesRunsOnlyAsWritten() throws IOException {
        assertThat(simulator(saved(SeatDesks.Original.class).replace(DELAY, "")).result(body(SeatDesks.Original.class))
                .passed()).isTrue();
    }

    @Test
    void anyFailureCountsForAnOlderPlanThatStatesNone() {
        assertThat(search(SeatDesks.Reworded.class, PlanSearchTest::unstated).line("p")).contains(
                "fails again in variant",
                "any failure counts");
        assertThat(search(SeatDesks.Original.class, plan -> unstated(plan).replace(DELAY, "")).kind())
                .as("without its only delay").isEqualTo(Kind.PASSES);
    }

    @Test
    void anOlderPlanThatDoesNotListItsFaultsNoLongerApplies() {
        RunResult run = Worlds.run(RunOptions.of(0), _ -> {});
        RunResult struck = new RunResult(0, run.failure(), 1, 0, 0, run.recording(),
                new TreeMap<>(Map.of("drawn.kill", 1L)), List.of(), run.tests());

        assertThat(search("# java.lang.Error\n# hash 0123456789abcdef\nseed 0", _ -> struck).line("p"))
                .contains("is inconclusive: an earlier release chose its faults", "none of 400 variants");
    }

    @Test
    void aThreadThatCannotBeStoppedEndsTheSearch() {
        PlanResult result = search(saved(SeatDesks.Fixed.class), options -> {
            RunResult run = Worlds.run(options, body(SeatDesks.Fixed.class));
            return runs.size() < 4 ? run
                    : new RunResult(1, run.failure(), run.steps(), run.nanos(), run.hash(), run.recording(),
                            run.counters(), List.of(new Leftover("test/worker", "running")), run.tests());
        });

        assertThat(result.line("p")).contains("fails in variant 2");
        assertThat(runs).hasSize(4);
    }

    private Simulator simulator(String plan) throws IOException {
        return Simulator.plan(Files.writeString(directory.resolve("plan.txt"), plan));
    }

    @Test
    void simulatorReturnsAndWritesTheFailingVariant() throws IOException {
        Path variant = directory.resolve("variant.txt");
        RunResult found =
                simulator(saved(SeatDesks.Renamed.class)).planTo(variant).result(body(SeatDesks.Renamed.class));

        assertThat(found.failure()).get().asString().contains("overbooked");
        assertThat(variant).content().contains("\nfailure java.lang.AssertionError in ");
        assertThat(Simulator.plan(variant).result(body(SeatDesks.Renamed.class)).hash()).isEqualTo(found.hash());
    }

    @Test
    void simulatorRunsABodyWithSideEffectsOnce() throws IOException {
        List<String> log = new ArrayList<>();

        simulator(saved(SeatDesks.Fixed.class)).run(_ -> {
            new SeatDesks.Fixed().sell();
            log.add("sold");
        });

        assertThat(log).containsExactly("sold");
    }

    @Test
    void aHandwrittenPlanRunsOnlyAsWritten() throws IOException {
        assertThat(simulator(PlanText.of(TRIGGER)).result(body(SeatDesks.Renamed.class)).passed()).isTrue();
    }
}
