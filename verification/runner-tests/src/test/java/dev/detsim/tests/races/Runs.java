package dev.detsim.tests.races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import java.util.List;
import java.util.stream.IntStream;

/** Runs programs under seeds that look for data races. */
final class Runs {
    /** Enough to include the rare kinds of seeds, such as the one in 16 with spurious wakeups. */
    static final int SEEDS = 100;

    private Runs() {
    }

    /** What seed 0 names, which need not meet the moment in which anything goes wrong. */
    static List<Race> races(SimBody body) {
        return run(0, body).races();
    }

    /** Checks that no seed reports a race. */
    static void assertRight(SimBody body) {
        assertThat(IntStream.range(0, SEEDS).mapToObj(i -> run(i, body).races())).allSatisfy(
                races -> assertThat(races).isEmpty());
    }

    static RunResult run(long seed, SimBody body) {
        var result = Worlds.run(RunOptions.of(seed).racing(RaceRules.NOTICE), body);
        assertThat(result.failure()).isEmpty();
        return result;
    }

    /** Runs both in threads {@code a} and {@code b}, and waits for them. */
    static void both(Runnable one, Runnable other) throws InterruptedException {
        var threads = List.of(new Thread(one, "a"), new Thread(other, "b"));
        threads.forEach(Thread::start);
        for (var thread : threads) {
            thread.join();
        }
    }
}
