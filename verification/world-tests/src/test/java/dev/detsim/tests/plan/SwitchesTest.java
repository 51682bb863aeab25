package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.RecordingPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan may have threads that go on until they wait, and name the switches that matter: by a thread, or by the code that it has come to. */
class SwitchesTest {
    private static final int SEEDS = 40;
    private static final String SELL = SwitchesTest.class.getName() + ".sell";
    private static final String BY_PLACE = "delay test before access 2 in " + SELL + " for test.1/2";
    private static final String BY_POSITION =
            "delay test at call AtomicInteger.decrementAndGet #1 in " + SELL + "(AtomicInteger) visit 1 for test.1/2";
    /** The same moment, as long as the thread does nothing else before. */
    private static final String BY_NUMBER = "delay test.1/1 at 2 for test.1/2";

    /** Two threads sell the last piece if one comes between the look of the other and its hand. */
    private static void shop(Sim sim) throws InterruptedException {
        shop(0);
    }

    /** The program after a change that has nothing to do with the mistake. */
    private static void changed(Sim sim) throws InterruptedException {
        shop(3);
    }

    private static void shop(int greetings) throws InterruptedException {
        var left = new AtomicInteger(1);
        var greeted = new AtomicInteger();
        var sellers = List.of(1, 2).stream().map(_ -> new Thread(() -> {
            IntStream.range(0, greetings).forEach(_ -> greeted.incrementAndGet());
            sell(left);
        })).toList();
        sellers.forEach(Thread::start);
        for (var seller : sellers) {
            seller.join();
        }
        assertThat(left.get()).isNotNegative();
    }

    private static void sell(AtomicInteger left) {
        if (left.get() > 0) {
            left.decrementAndGet();
        }
    }

    private static RunResult calm(long seed, List<String> holdUps, SimBody body) {
        return Worlds.run(RunOptions.of(PlanText.parse(text(seed, holdUps))).recorded(), body);
    }

    private static String text(long seed, List<String> holdUps) {
        return "seed " + seed + "\nswitches accesses 0 starts 0 others 0\ndelays listed\n"
                + String.join("\n", holdUps) + "\nschedule calm\n";
    }

    /** The preemptions and delays of a failing run also make a calm run fail. */
    @Test
    void onlySwitchesThatAreListedMatter() {
        var failing = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            assertThat(calm(seed, List.of(), SwitchesTest::shop).failure()).isEmpty();
            var drawn = Worlds.run(RunOptions.of(seed).recorded(RecordingPlan.WHOLE.withSwitches()),
                    SwitchesTest::shop);
            if (!drawn.passed()) {
                failing++;
                assertThat(calm(seed, drawn.recording().switches().stream().map(Disturbance::line).toList(),
                        SwitchesTest::shop).failure())
                        .as("with the switches of seed " + seed).isPresent();
            }
        }
        assertThat(failing).isPositive();
    }

    @Test
    void aPlaceOutlivesAnotherAccessBefore() {
        assertThat(calm(0, List.of(BY_PLACE), SwitchesTest::shop).failure()).isPresent();
        assertThat(calm(0, List.of(BY_PLACE), SwitchesTest::changed).failure()).isPresent();
    }

    /** The twin, which does not: so the test above shows something. */
    @Test
    void aNumberOfAccessesDoesNot() {
        assertThat(calm(0, List.of(BY_NUMBER), SwitchesTest::shop).failure()).isPresent();
        assertThat(calm(0, List.of(BY_NUMBER), SwitchesTest::changed).failure()).isEmpty();
    }

    @Test
    void theRecordNamesThePositionOfANumber() {
        assertThat(calm(0, List.of(BY_NUMBER), SwitchesTest::shop).recording().strikes())
                .extracting(strike -> strike.listed().line(), strike -> strike.byPlace().line()).containsExactly(
                        tuple(BY_NUMBER, BY_POSITION));
    }

    /** A test that passes since its threads are no longer switched there would look mended. */
    @Test
    void aPlaceThatIsGoneFailsTheRun() {
        var gone = "delay test before access 2 in com.example.Shop.sell for 25000ns";
        assertThat(calm(0, List.of(gone), SwitchesTest::shop).failure()).get().asString().contains("the plan has ["
                + gone + "], but the run never reached that place: expected a place of this run, such as access in "
                + SELL);
        assertThat(calm(0, List.of(BY_PLACE.replace(" 2 in", " 9 in")), SwitchesTest::shop).failure()).get()
                .asString().contains("], but the run reached that place only ");
    }

    @Test
    void theWholePlanOfACalmRunIsTheSameRun(@TempDir Path directory) throws IOException {
        var whole = directory.resolve("whole");
        var calm = PlanText.parse(text(0, List.of(BY_PLACE)));
        var run = Worlds.run(RunOptions.of(calm).planWrittenTo(whole.toString()), SwitchesTest::shop);
        var plan = Files.readString(whole);
        assertThat(plan).contains("\n" + BY_POSITION + "\n", "\nschedule listed\nturn ");
        assertThat(Worlds.run(RunOptions.of(PlanText.parse(plan)), SwitchesTest::shop).hash()).isEqualTo(run.hash());
    }
}
