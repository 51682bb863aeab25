package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.Position;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.SiteCoverage.Visits;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.shrink.Reducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans name each delay by its position in the code, and still follow the forms of older plans. */
class PositionsTest {
    private static final String DESKS = Desks.class.getName();
    private static final String TAKE = "call AtomicInteger.decrementAndGet #1 in " + DESKS + "$Original.sell()";
    private static final String TICK = "call AtomicInteger.incrementAndGet #1 in " + DESKS + "$Busy.tick()";
    private static final String CLOSE = "write isClosed #1 in " + DESKS + "$Busy.work(int)";
    private static final SimBody ORIGINAL = _ -> new Desks.Original().sell();
    private static final SimBody EVERYTHING = _ -> new Desks.Everything().touch(new int[2], new String[0][]);
    private static final RecordingPlan POSITIONS = new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withPositions();

    @TempDir
    private Path directory;

    private static RunOptions calm(String delays) {
        return RunOptions.of(PlanText.parse("format 6\nswitches accesses 0 starts 0 others 0 with plain memory\n"
                + "delays listed\n" + delays + "\nschedule calm\n"));
    }

    private String planOf(RunOptions options, SimBody body) throws IOException {
        Path file = directory.resolve("plan.txt");
        Worlds.run(options.planWrittenTo(file.toString()), body);
        return Files.readString(file);
    }

    private static List<Delay> delays(String plan) {
        return PlanText.parse(plan).threads().holdUps().orElseThrow();
    }

    private static RunResult run(String plan, SimBody body) {
        return Worlds.run(RunOptions.of(PlanText.parse(plan)), body);
    }

    private static List<Visits> visits(SimBody body) {
        return Worlds.run(calm("").recorded(POSITIONS), body).recording().sites().visits();
    }

    @Test
    void aRunNamesTheSitesThatItReached() {
        var touch = " in " + DESKS + "$Everything.touch(int[],String[][])";
        var reached = visits(EVERYTHING).stream()
                .map(each -> each.site() + each.after().map(site -> " after " + site).orElse("") + ": " + each.count());

        assertThat(reached).noneMatch(name -> name.contains("unnamed")).contains("synchronize #1" + touch + ": 1",
                "read [] #1" + touch + ": 1", "write [] #1" + touch + ": 1", "read plain #1" + touch + ": 1",
                "write plain #1" + touch + ": 1", "call AtomicInteger.get #2" + touch + ": 1",
                "call AtomicInteger.get #3" + touch + ": 1", "call List.addAll #1" + touch + ": 1",
                "collection after call List.add #1" + touch + ": 1",
                "unlock after call List.add #1" + touch + ": 1",
                "call AtomicInteger.get #1 in " + DESKS + "$Everything.<clinit>(): 1",
                "initialize #1 in " + DESKS + "$Base.<clinit>(): 1");
    }

    @Test
    void eachReachedSiteCanBeDelayed() {
        assertThat(visits(EVERYTHING)).isNotEmpty().allSatisfy(each -> {
            var delay = new Delay(new Position(each.node(), each.site(), each.after(), each.count()), 1000);

            assertThat(Worlds.run(calm(delay.line()).recorded(), EVERYTHING).recording().strikes()).singleElement()
                    .matches(strike -> strike.listed().equals(delay));
        });
    }

    /** Plans that were saved before releases and waits had scheduling points must keep their meaning. */
    @ParameterizedTest
    @ValueSource(strings = {
        "at call ReentrantLock.isLocked #1 in %1$s() after call ReentrantLock.lock #1 in %1$s() visit 1",
        "before access 2 in %1$s"})
    void afterClausesAndHintsSkipReleasesAndWaits(String place) throws IOException {
        var line = "delay test " + place.formatted(PositionsTest.class.getName() + ".releaseAndWait") + " for 1000ns";

        assertThat(delays(planOf(calm(line), _ -> releaseAndWait()))).singleElement().extracting(Delay::line).asString()
                .startsWith("delay test at call ReentrantLock.isLocked #1");
    }

    private static boolean releaseAndWait() throws InterruptedException {
        var lock = new ReentrantLock();
        lock.lock();
        try {
            Thread.sleep(1);
        } finally {
            lock.unlock();
        }
        return lock.isLocked();
    }

    @Test
    void countingPositionsDoesNotChangeARun() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(Worlds.run(RunOptions.of(seed).recorded(POSITIONS), ORIGINAL).hash())
                    .isEqualTo(Worlds.run(RunOptions.of(seed), ORIGINAL).hash());
        }
    }

    @Tag("slow")
    @Test
    void shrunkPlansHaveOnlyPositionsAndSurviveUnrelatedEdits() throws IOException {
        var reducer =
                new Reducer(PositionsTest::runOriginal, (one, other) -> one.failure().map(Object::getClass)
                        .equals(other.failure().map(Object::getClass)), () -> 0);
        var failures = LongStream.range(0, 200).mapToObj(seed -> Worlds.run(RunOptions.of(seed), ORIGINAL))
                .filter(run -> !run.passed()).limit(8).toList();
        assertThat(failures).hasSize(8);

        for (var failed : failures) {
            var whole = planOf(RunOptions.of(failed.seed()), ORIGINAL);
            var shrunk = reducer.shrink(failed, whole).flatMap(found -> found.record().map(found::withCause))
                    .orElseThrow().plan();

            assertThat(delays(whole)).allMatch(delay -> delay.position().isPresent());
            assertThat(run(whole, ORIGINAL).hash()).isEqualTo(failed.hash());
            assertThat(delays(shrunk)).isNotEmpty().allMatch(delay -> delay.position().isPresent());
            assertThat(PlanText.hash(shrunk)).hasValue(run(shrunk, ORIGINAL).hash());
            assertThat(run(shrunk.replace("$Original", "$Edited"), _ -> new Desks.Edited().sell()).failure()).as(shrunk)
                    .containsInstanceOf(AssertionError.class);
        }
    }

    private static RunResult runOriginal(RunPlan plan, Optional<RecordingPlan> recording) {
        return Worlds.run(recording.map(RunOptions.of(plan)::recorded).orElse(RunOptions.of(plan)), ORIGINAL);
    }

    /** The site number comes from a release that wrote format 5. */
    @ParameterizedTest
    @ValueSource(strings = {"test at site 3099a1ff visit 1", "test at site 3099a1ff every visit",
        "test before access 2 in dev.detsim.tests.plan.Desks$Original.sell", "test.1/0 at 3", "at 2"})
    void anOlderFormIsFollowedAndWrittenAsAPosition(String hint) throws IOException {
        var options = RunOptions.of(PlanText.parse("format 5\nswitches accesses 0 starts 0 others 0\ndelays listed\n"
                + "delay " + hint + " for 1000000ns\nschedule calm\n"));
        var run = Worlds.run(options, ORIGINAL);

        var plan = planOf(options, ORIGINAL);

        assertThat(run.failure()).containsInstanceOf(AssertionError.class);
        assertThat(plan).contains("\nformat 9\n",
                "\ndelays listed\ndelay test at " + TAKE + " visit 1 for 1000000ns\n");
        assertThat(run(plan, ORIGINAL).hash()).isEqualTo(run.hash());
    }

    @Test
    void theRareCallerOfABusyMethodHasItsOwnVisitNumbers() {
        var rare = "delay test at " + TICK + " after " + CLOSE + " visit 1 for 1000ns";

        assertThat(lasting(rare, 100)).containsExactly(rare);
        assertThat(lasting(rare, 2)).containsExactly("delay test at " + TICK + " visit 3 for 1000ns");
        assertThat(lasting(rare.replace("visit 1", "visit 2"), 100)).isEmpty();
    }

    private static List<String> lasting(String delay, int rounds) {
        return Worlds.run(calm(delay).recorded(), _ -> new Desks.Busy().work(rounds)).recording().strikes().stream()
                .map(strike -> strike.byPlace().line()).toList();
    }

    @Test
    void everyVisitMeansAllCallersUnlessOneIsNamed() throws IOException {
        SimBody body = _ -> new Desks.Busy().work(5);

        assertThat(delays(planOf(calm("delay test at " + TICK + " every visit for 1ns"), body))).hasSize(6);
        assertThat(delays(planOf(calm("delay test at " + TICK + " after " + CLOSE + " every visit for 1ns"), body)))
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$Original>$Renamed", "#1>#2", "visit 1>visit 2", "delay test>delay other"})
    void aPositionThatIsNotReachedInjectsNothing(String change) {
        var delay = "delay test at " + TAKE + " visit 1 for 1000000ns";
        String[] words = change.split(">", -1);

        var run = Worlds.run(calm(delay.replace(words[0], words[1])).recorded(), ORIGINAL);

        assertThat(run.failure()).isEmpty();
        assertThat(run.events()).noneMatch(TraceEvent::isDisturbance);
        assertThat(Worlds.run(calm(delay), ORIGINAL).failure()).isPresent();
    }
}
