package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.lmdbjava.EnvFlags;

/** LMDB's C code, and jffi's that calls it, are a part of the world. */
class LmdbTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static RunResult run(long seed, SimBody body) {
        return Worlds.run(RunOptions.of(seed).watched(PATIENCE), body);
    }

    private static long failures(LmdbProgram program) {
        return LongStream.range(0, 3)
                .filter(seed -> run(seed, sim -> PowerLosses.run(sim, program)).failure().isPresent()).count();
    }

    @Test
    void whatIsForcedSurvivesLossesOfPower() {
        assertThat(failures(new LmdbProgram())).isZero();
    }

    /** The twin that must fail. */
    @Test
    void whatIsNotForcedDoesNot() {
        assertThat(failures(new LmdbProgram(EnvFlags.MDB_NOSYNC))).isPositive();
    }

    @Test
    void aSeedIsARun() {
        SimBody body = sim -> new LmdbProgram().run(0);
        assertThat(run(1, body).hash()).isEqualTo(run(1, body).hash()).isNotEqualTo(run(2, body).hash());
    }
}
