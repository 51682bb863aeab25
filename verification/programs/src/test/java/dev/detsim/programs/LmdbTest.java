package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.lmdbjava.ByteArrayProxy;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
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

    private static int add(int times) throws Exception {
        byte[] key = {1};
        try (var env = Env.create(ByteArrayProxy.PROXY_BA).setMapSize(1 << 20).setMaxDbs(1)
                .open(Files.createDirectories(Path.of("/db")).toFile())) {
            var db = env.openDbi("counter", DbiFlags.MDB_CREATE);
            int value = 0;
            for (int i = 0; i < times; i++) {
                try (var txn = env.txnWrite()) {
                    byte[] old = db.get(txn, key);
                    value = old == null ? 1 : old[0] + 1;
                    Thread.sleep(100);
                    db.put(txn, key, new byte[] {(byte) value});
                    txn.commit();
                }
            }
            return value;
        }
    }

    @Test
    void twoProcessesOnOneDiskLoseNoUpdate() {
        assertThat(run(0, sim -> {
            var first = sim.node("a").main(() -> add(10)).start();
            Thread.sleep(250);
            var second = sim.node("b").disk(first).main(() -> add(10)).start();
            sim.eventually("the end of both", PATIENCE, () -> !first.isRunning() && !second.isRunning());

            assertThat(second.main(() -> Thread.sleep(60_000)).start().call(() -> add(1))).isEqualTo(21);
        }).failure()).isEmpty();
    }
}
