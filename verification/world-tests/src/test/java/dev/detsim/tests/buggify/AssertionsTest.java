package dev.detsim.tests.buggify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.InvariantViolation;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.core.run.Worlds;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What {@code Detsim.always}, {@code sometimes} and {@code reachable} do: nothing for real, in worlds they are counted. */
class AssertionsTest {
    private static RunResult run(SimBody body) {
        return Worlds.run(RunOptions.of(1), body);
    }

    @Test
    void nothingHappensOutsideOfAWorld() {
        run(_ -> {});
        Detsim.always(false, "nobody is there");
        Detsim.sometimes(true, "nobody is there");
        Detsim.reachable("");
        assertThat(run(_ -> {}).counters().keySet()).noneMatch(name -> name.contains("nobody"));
    }

    /** What was asked for in vain is there as well, so that a sweep can tell. */
    @Test
    void countsByKindAndText() {
        var counters = run(_ -> {
            for (int i = 0; i < 10; i++) {
                Detsim.always(i < 10, "less than ten");
                Detsim.sometimes(i > 7, "more than seven");
                Detsim.sometimes(i > 9, "more than nine");
            }
            Detsim.reachable("the end");
        }).counters();
        assertThat(counters).containsAllEntriesOf(Map.of("always less than ten", 10L, "sometimes more than seven", 2L,
                "sometimes more than nine", 0L, "reachable the end", 1L));
    }

    @Test
    void theRunFailsWhereWhatAlwaysHoldsDoesNot() {
        var reached = new ConcurrentLinkedQueue<String>();
        var result = run(_ -> {
            try {
                Detsim.always(reached.isEmpty(), "nothing was reached");
                reached.add("one");
                Detsim.always(reached.isEmpty(), "nothing was reached");
                reached.add("two");
            } catch (Throwable hidden) {
                reached.add("caught");
            }
            Thread.sleep(1);
            reached.add("three");
        });
        assertThat(result.failure()).containsInstanceOf(InvariantViolation.class).get()
                .satisfies(thrown -> assertThat(thrown).hasMessageStartingWith(
                        "invariant [nothing was reached] does not hold after step "))
                .satisfies(thrown -> assertThat(thrown.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(AssertionsTest.class.getName())));
        assertThat(reached).containsExactly("one", "two");
    }

    @Test
    void textThatNamesNothingIsRefused() {
        assertThat(run(_ -> Detsim.sometimes(true, " ")).failure()).get()
                .hasToString(
                        "java.lang.IllegalArgumentException: the name passed to Detsim.sometimes is [ ]: expected a"
                                + " description that identifies it in reports");
    }

    /** Other seeds have other hashes, so this could fail. */
    @Test
    void aRunIsTheSameWithoutItsAssertions() {
        assertThat(LongStream.range(0, 50))
                .allSatisfy(seed -> assertThat(Simulator.seed(seed).run(this::asserts).hash())
                        .isEqualTo(Simulator.seed(seed).run(this::assertsNothing).hash())
                        .isNotEqualTo(Simulator.seed(seed + 1).run(this::asserts).hash()));
    }

    private void asserts(Sim sim) throws Exception {
        inThreads(() -> {
            Detsim.always(true, "all is well");
            Detsim.sometimes(System.nanoTime() % 2 == 0, "the time is even");
            Detsim.reachable("a thread");
        });
    }

    private void assertsNothing(Sim sim) throws Exception {
        inThreads(System::nanoTime);
    }

    private static void inThreads(Runnable work) throws InterruptedException {
        var threads = LongStream.range(0, 3).mapToObj(_ -> Thread.ofPlatform().start(() -> {
            for (int i = 0; i < 20; i++) {
                work.run();
                LockSupport.parkNanos(1);
            }
        })).toList();
        for (var thread : threads) {
            thread.join();
        }
    }

    @Test
    void placesOfLoadedClassesAreKnownThoughNoWorldHasComeToThem() {
        run(_ -> {});
        Unvisited.asks();
        assertThat(AssertionPlaces.all()).hasEntrySatisfying("reachable the code that nobody visits",
                place -> assertThat(place.getFileName()).isEqualTo("Unvisited.java"));
        assertThat(AssertionPlaces.all()).doesNotContainKey("sometimes made at run time");
    }
}
