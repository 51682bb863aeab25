package dev.detsim.tests.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.runner.SeedSweep;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Sweeps in this JVM. */
class SeedSweepTest {
    private static final SeedSweep FIVE = SeedSweep.seeds(40, 5).races("off");
    private static final List<String> OPTIONS =
            List.of("detsim.seed", "detsim.seeds", "detsim.base", "detsim.forks", "detsim.report");

    /** A body that uses this field captures the test instance, which is not serializable. */
    private final AtomicInteger unused = new AtomicInteger();

    @AfterEach
    void clearOptions() {
        OPTIONS.forEach(System::clearProperty);
    }

    @Test
    void runsItsRangeOfSeedsUnlessAnOptionOverridesIt() {
        assertThat(seedsOf(FIVE)).containsExactly(40L, 41L, 42L, 43L, 44L);
        System.setProperty("detsim.seeds", "2");
        assertThat(seedsOf(FIVE)).containsExactly(40L, 41L);
        System.setProperty("detsim.base", "7");
        assertThat(seedsOf(FIVE)).containsExactly(7L, 8L);
        clearOptions();
        System.setProperty("detsim.seed", "-3");
        assertThat(seedsOf(FIVE)).containsExactly(-3L);
    }

    @Test
    void runsAllSeedsDespiteALeftoverInterruptFlag() {
        Thread.currentThread().interrupt();
        try {
            // An aborted sweep would only abort this test.
            assertThatCode(() -> FIVE.run(_ -> Thread.sleep(1))).doesNotThrowAnyException();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void isNamedAfterTheTestAndNotAfterAHelper(@TempDir Path folder) {
        var report = folder.resolve("report.json");
        System.setProperty("detsim.report", report.toString());
        seedsOf(FIVE);
        List.of("with a label").forEach(label -> seedsOf(FIVE.named(label)));
        var name = SeedSweepTest.class.getName() + ".isNamedAfterTheTestAndNotAfterAHelper";
        assertThat(report).content().contains('"' + name + '"', '"' + name + "[with a label]\"");
    }

    @Test
    void appliesItsDateAndTimeLimit() {
        var date = Instant.parse("2028-02-29T12:00:00Z");
        FIVE.date(date).run(_ -> assertThat(Instant.now()).isBetween(date, date.plusSeconds(1)));
        assertThatThrownBy(() -> FIVE.timeLimit(Duration.ofSeconds(1)).run(_ -> Thread.sleep(2000L + unused.get())))
                .isInstanceOf(AssertionError.class).hasMessageStartingWith("seed 40 failed: ")
                .hasMessageContaining("time limit").satisfies(error -> assertThat(error.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("appliesItsDateAndTimeLimit")));
    }

    @Tag("slow")
    @Test
    void shrinksABodyThatCannotBeCopiedInThisJvmAndSaysSo() {
        assertThatThrownBy(() -> SeedSweep.seeds(100).run(_ -> {
            var count = new AtomicInteger(unused.get());
            var other = Thread.ofPlatform().start(() -> count.set(count.get() + 1));
            count.set(count.get() + 1);
            other.join();
            assertThat(count.get()).isEqualTo(2);
        })).isInstanceOf(AssertionError.class).asString()
                .contains("Minimal trigger: 1 ", "Interleaving of the minimal run",
                        "Replay: verified in the same JVM, because the body captures a ["
                                + SeedSweepTest.class.getName() + "]")
                .doesNotContain("Fast replay");
    }

    @Test
    void rejectsOptionsThatNeedAForkForSuchABody() {
        assertThatThrownBy(() -> FIVE.races("fail").run(_ -> unused.get())).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("detsim.races=fail needs a forked JVM, but the body captures a [");
        System.setProperty("detsim.forks", "1");
        assertThatThrownBy(() -> FIVE.run(_ -> unused.get())).hasMessageStartingWith("detsim.forks needs a forked JVM");
    }

    @Test
    void isAbortedIfEverySeedIs() {
        assertThatThrownBy(() -> FIVE.run(_ -> {
            throw new TestAbortedException("not here");
        })).isInstanceOf(TestAbortedException.class).hasMessage("not here");
    }

    @Test
    void namesWhatIsWrongWithItsArgumentsAndOptions() {
        assertThatThrownBy(() -> SeedSweep.seeds(0)).hasMessage("the number of seeds is [0]: expected at least 1");
        assertThatThrownBy(() -> SeedSweep.seeds(Long.MAX_VALUE, 2))
                .hasMessageContaining("expected at most " + (Long.MAX_VALUE - 1));
        assertThatThrownBy(() -> FIVE.named("two\nlines")).hasMessageContaining("expected one line");
        assertThatThrownBy(() -> FIVE.timeLimit(Duration.ZERO)).hasMessageStartingWith("the time limit is [PT0S]");
        assertThatThrownBy(() -> FIVE.races("sometimes")).hasMessageStartingWith("races is [sometimes]: expected");
        assertThatThrownBy(() -> FIVE.date(Instant.MAX)).hasMessageStartingWith("the date is [");
        System.setProperty("detsim.seeds", "many");
        assertThatThrownBy(() -> seedsOf(FIVE)).hasMessageStartingWith("detsim.seeds is [many]: expected");
    }

    @Test
    void rejectsAProxyBecauseGroovyClosuresDoNotReplay() {
        var closure = (SeedSweep.Body) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {SeedSweep.Body.class},
                (_, _, _) -> unused);
        assertThatThrownBy(() -> FIVE.run(closure)).hasMessageContainingAll("Groovy closure", "Write the body in Java");
    }

    @Test
    void refusesToRunInsideASimulation() {
        assertThatThrownBy(() -> Simulator.seed(1).run(_ -> SeedSweep.seeds(2).run(Sim::seed))).cause()
                .hasMessageStartingWith("SeedSweep.run was called inside a simulation");
    }

    private static List<Long> seedsOf(SeedSweep sweep) {
        var seen = new ConcurrentLinkedQueue<Long>();
        sweep.run(sim -> seen.add(sim.seed()));
        return seen.stream().sorted().toList();
    }
}
