package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** RocksDB's C++ code is a part of the world: its files, clock, random numbers, locks and threads. */
class RocksDbTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final byte[] KEY = {1};

    private static RunResult run(long seed, SimBody body) {
        return Worlds.run(RunOptions.of(seed).watched(PATIENCE), body);
    }

    private static long failures(RocksDbProgram program) {
        return LongStream.range(0, 3)
                .filter(seed -> run(seed, sim -> PowerLosses.run(sim, program)).failure().isPresent()).count();
    }

    @Test
    void whatIsForcedSurvivesLossesOfPower() {
        assertThat(failures(new RocksDbProgram())).isZero();
    }

    /** The twin that must fail. */
    @Test
    void whatIsNotForcedDoesNot() {
        assertThat(failures(new RocksDbProgram(false))).isPositive();
    }

    /** Its own threads write tables and merge them, in an order that follows the seed. */
    @Tag("slow")
    @Test
    void itsThreadsAreThreadsOfTheWorld() {
        SimBody body = sim -> new RocksDbProgram().run(0);
        assertThat(run(1, body).hash()).isEqualTo(run(1, body).hash()).isNotEqualTo(run(2, body).hash());
    }

    private static boolean isThereAfterAKill(Sim sim, WriteOptions how) throws Exception {
        CompletableFuture<Void> written = new CompletableFuture<>();
        CompletableFuture<Boolean> found = new CompletableFuture<>();
        Node node = sim.node("store").main(() -> {
            try (RocksDB store = RocksDB.open("store")) {
                if (written.isDone()) {
                    found.complete(store.get(KEY) != null);
                } else {
                    store.put(how, KEY, KEY);
                    written.complete(null);
                    Thread.sleep(PATIENCE);
                }
            }
        }).start();
        written.get();
        node.kill();
        node.restart();
        return found.get();
    }

    /** A kill finds it open: what it has written is there, and what it has only in memory is gone. */
    @Test
    void aKillIsAsUnkindAsARealOne() {
        SimBody kept = sim -> assertThat(isThereAfterAKill(sim, new WriteOptions())).isTrue();
        SimBody lost = sim -> assertThat(isThereAfterAKill(sim, new WriteOptions().setDisableWAL(true))).isFalse();
        assertThat(run(1, kept).failure()).isEmpty();
        assertThat(run(1, lost).failure()).isEmpty();
    }

    private static String error() {
        RocksDB.loadLibrary();
        try (Options options = new Options().setCreateIfMissing(false)) {
            RocksDB.open(options, "/not-there").close();
            return "";
        } catch (RocksDBException e) {
            return e.getMessage() + e.getStatus().getCodeString();
        }
    }

    /** C++ code still runs after it has asked for an exception, to clean up. */
    @Test
    void itsErrorsAreThoseOfAPlainJvm() {
        String real = error();
        assertThat(real).contains("does not exist");
        assertThat(run(1, sim -> assertThat(error()).isEqualTo(real)).failure()).isEmpty();
    }

    private static void put(Path directory) throws RocksDBException {
        try (RocksDB store = RocksDB.open(directory.toString())) {
            store.put(KEY, KEY);
        }
    }

    /** In one JVM, and even at the same time, with what is outside of worlds. */
    @Test
    void outsideOfWorldsItIsReal() throws Exception {
        try (Disk disk = Disk.empty()) {
            RocksDB.loadLibrary();
            try (RocksDB real = RocksDB.open(disk.file("real").toString())) {
                assertThat(run(1, sim -> put(Path.of("/simulated"))).failure()).isEmpty();
                real.put(KEY, KEY);
                assertThat(real.get(KEY)).isEqualTo(KEY);
            }
            assertThat(disk.file("real")).isNotEmptyDirectory();
            assertThat(List.of(Path.of("/simulated"))).noneMatch(Files::exists);
        }
    }
}
