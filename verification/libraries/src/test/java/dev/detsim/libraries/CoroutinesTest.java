package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Coroutines of Kotlin are threads and timers to a world: their order follows the seed, and a delay takes no time. */
class CoroutinesTest {
    private static final int SEEDS = 40;

    @Test
    void theyWaitAsOnAPlainJvm() {
        assertThat(results(Coroutines::wait)).containsExactly("55 null [0, 1, 4, 9]");
    }

    @Test
    void aChangeInTwoStepsLosesDepositsWithoutALock() {
        assertThat(results(() -> Coroutines.deposits(true))).containsExactly(4);
        assertThat(results(() -> Coroutines.deposits(false))).hasSizeGreaterThan(1).contains(4);
    }

    /** What came out under all seeds, each of which runs twice. */
    private static <T> Set<T> results(Supplier<T> program) {
        Set<T> results = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            List<T> result = new ArrayList<>();
            RunOptions options = RunOptions.of(seed);
            SimBody body = _ -> result.add(program.get());
            RunResult run = Worlds.run(options, body);
            assertThat(run.failure()).isEmpty();
            assertThat(Worlds.run(options, body).hash()).isEqualTo(run.hash());
            results.addAll(result);
        }
        return results;
    }
}
