package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;

/** Runs of worlds, for tests of the worlds themselves. */
final class Runs {
    private Runs() {
    }

    /** A run that passes and leaves nothing behind. */
    static RunResult passing(long seed, SimBody body) {
        RunResult r = Worlds.run(RunOptions.of(seed), body);
        assertThat(r.failure()).isEmpty();
        assertThat(r.tainted()).isFalse();
        return r;
    }

    /** A run that fails. */
    static Throwable failing(long seed, SimBody body) {
        return Worlds.run(RunOptions.of(seed), body).failure().orElseThrow();
    }
}
