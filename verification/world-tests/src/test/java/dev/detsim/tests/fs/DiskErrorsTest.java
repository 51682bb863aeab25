package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.detsim.DeadlockError;
import dev.detsim.DiskError;
import dev.detsim.DiskSpeed;
import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** What programs see of broken disks. */
class DiskErrorsTest {
    private static final int SEEDS = 100;
    private static final int CALLS = 200;
    private static final long MANY = 2_000;
    private static final int PAGE = 4096;
    private static final Path FILE = Path.of("file");

    /** A body with a node whose main does nothing. */
    private interface Body {
        void run(Node node) throws Exception;
    }

    private static void with(Body body) {
        SimBody inWorld = sim -> body.run(sim.node("a").main(() -> Thread.sleep(Duration.ofMinutes(5))).start());
        Simulator.seed(1).run(inWorld);
    }

    private static Void write(String text) throws IOException {
        Files.writeString(FILE, text);
        return null;
    }

    private static Void force() throws IOException {
        try (FileChannel file = FileChannel.open(FILE, WRITE)) {
            file.force(true);
        }
        return null;
    }

    @Test
    void readsAndWritesFailUntilTheFaultIsClosed() {
        with(node -> {
            node.call(() -> write("one"));
            try (Fault _ = node.fail(DiskError.WRITE, 1); Fault _ = node.fail(DiskError.READ, 1)) {
                assertThatThrownBy(() -> node.call(() -> Files.readString(FILE))).isInstanceOf(IOException.class)
                        .hasMessage("Input/output error");
                assertThatThrownBy(() -> node.call(() -> write("two"))).hasMessage("Input/output error");
            }
            node.call(() -> write("three"));
            assertThat(node.call(() -> Files.readString(FILE))).isEqualTo("three");
        });
    }

    @Test
    void onAFullDiskNothingGrows() {
        with(node -> {
            node.call(() -> write("1234"));
            node.fail(DiskError.FULL, 1);
            node.call(() -> overwrite(4));
            assertThat(node.call(() -> overwrite(5))).isEqualTo(4);
            assertThatThrownBy(() -> node.call(() -> Files.write(FILE, new byte[1], APPEND)))
                    .hasMessage("No space left on device");
        });
    }

    private static int overwrite(int length) throws IOException {
        try (FileChannel file = FileChannel.open(FILE, CREATE, WRITE)) {
            return file.write(ByteBuffer.allocate(length));
        }
    }

    /** The second force says that all is well, and the bytes are gone. */
    @Test
    void afterAFailedForceTheNextOneLies() {
        with(node -> {
            node.call(() -> write("old"));
            node.call(DiskErrorsTest::force);
            node.call(() -> overwrite(3));
            try (Fault _ = node.fail(DiskError.FORCE, 1)) {
                assertThatThrownBy(() -> node.call(DiskErrorsTest::force)).hasMessage("Input/output error");
            }
            node.call(DiskErrorsTest::force);
            assertThat(node.call(() -> Files.readString(FILE))).isEqualTo("\0\0\0");
            node.powerOff();
            node.start();
            assertThat(node.call(() -> Files.readString(FILE))).isEqualTo("old");
        });
    }

    /** The program is told that all is well, until the power is lost. */
    @Test
    void aLostWriteShowsAfterALossOfPower() {
        with(node -> {
            node.call(() -> write("old"));
            node.call(DiskErrorsTest::force);
            node.call(() -> overwrite(3));
            node.fail(DiskError.LOST_WRITE, 1);
            node.call(DiskErrorsTest::force);
            assertThat(node.call(() -> Files.readString(FILE))).isEqualTo("\0\0\0");
            node.powerOff();
            node.start();
            assertThat(node.call(() -> Files.readString(FILE))).isEqualTo("old");
        });
    }

    @Test
    void aMisdirectedWriteDestroysAnotherPage() {
        with(node -> {
            node.call(() -> write("a".repeat(PAGE) + "b".repeat(PAGE)));
            node.call(DiskErrorsTest::force);
            node.call(() -> overwrite(PAGE));
            node.fail(DiskError.MISDIRECTED_WRITE, 1);
            node.call(DiskErrorsTest::force);
            node.powerOff();
            node.start();
            assertThat(node.call(() -> Files.readString(FILE))).isEqualTo("a".repeat(PAGE) + "\0".repeat(PAGE));
        });
    }

    @Test
    void aRottenBitStaysSo() {
        with(node -> {
            node.call(() -> write("12345678"));
            try (Fault _ = node.fail(DiskError.BIT_ROT, 1)) {
                node.call(() -> Files.newInputStream(FILE).readNBytes(8));
            }
            byte[] rotten = node.call(() -> Files.readAllBytes(FILE));
            assertThat(BitSet.valueOf(rotten).cardinality()).isNotEqualTo(
                    BitSet.valueOf("12345678".getBytes(StandardCharsets.UTF_8)).cardinality());
            assertThat(node.call(() -> Files.readAllBytes(FILE))).isEqualTo(rotten);
        });
    }

    @Test
    void aStalledDiskAnswersWhenTheFaultIsClosed() {
        with(node -> {
            Fault stall = node.fail(DiskError.STALL, 1);
            long began = System.nanoTime();
            Thread.startVirtualThread(() -> {
                LockSupport.parkNanos(1_000_000_000);
                stall.close();
            });
            node.call(() -> write("late"));
            assertThat(System.nanoTime() - began).isBetween(1_000_000_000L, 1_100_000_000L);
        });
    }

    /** As in a system call of a real one, to which the JDK lends no other carrier for an ordinary write. */
    @Test
    void aStalledDiskKeepsTheCarriersOfVirtualThreads() {
        with(node -> {
            Fault stall = node.fail(DiskError.STALL, 1);
            assertThat(node.call(() -> {
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor();
                for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                    writers.submit(() -> write("late"));
                }
                Thread.sleep(100);
                return Thread.startVirtualThread(() -> {}).join(Duration.ofSeconds(1));
            })).isFalse();
            stall.close();
            assertThat(node.call(() -> Thread.startVirtualThread(() -> {}).join(Duration.ofSeconds(1)))).isTrue();
        });
    }

    private static Void force(String file) throws IOException {
        try (FileChannel channel = FileChannel.open(Path.of(file), CREATE, WRITE)) {
            channel.force(true);
        }
        return null;
    }

    /** By the name that it has at the call, and not by the one with which it was opened. */
    @Test
    void aFaultMayConcernSomeFilesOnly() {
        with(node -> {
            node.fail(DiskError.FORCE, 1, file -> file.isAbsolute() && file.endsWith("wal"));
            node.call(() -> force("data"));
            assertThatThrownBy(() -> node.call(() -> force("wal"))).hasMessage("Input/output error");
            node.call(() -> Files.move(Path.of("wal"), Path.of("old")));
            node.call(() -> force("old"));
        });
    }

    @Test
    void aConditionMayCountItsCalls() {
        with(node -> {
            AtomicInteger forces = new AtomicInteger();
            node.fail(DiskError.FORCE, 1, _ -> forces.incrementAndGet() == 2);
            node.call(() -> force("wal"));
            assertThatThrownBy(() -> node.call(() -> force("wal"))).hasMessage("Input/output error");
            node.call(() -> force("wal"));
        });
    }

    @Test
    void aStallThatNobodyEndsIsADeadlock() {
        RunResult run = Simulator.seed(1).result(sim -> {
            Node node = sim.node("a").main(() -> Thread.sleep(1_000)).start();
            node.fail(DiskError.STALL, 1);
            node.call(() -> write("never"));
        });
        assertThat(run.failure()).containsInstanceOf(DeadlockError.class).get().asString()
                .contains("a/call WAITING\n    waits for a stalled disk\n");
    }

    @Test
    void aStallOfOneFileLetsOthersPass() {
        with(node -> {
            Fault stall = node.fail(DiskError.STALL, 1, file -> file.endsWith("wal"));
            Future<Void> late = Executors.newVirtualThreadPerTaskExecutor().submit(() -> node.call(() -> force("wal")));
            node.call(() -> force("data"));
            Thread.sleep(1_000);
            assertThat(late.isDone()).isFalse();
            stall.close();
            late.get();
        });
    }

    /** Of each kind, within three standard deviations, and on one of two files only. */
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "STALL")
    void eachErrorStrikesAsOftenAsItSays(DiskError error) {
        RunResult run = Simulator.seed(1).run(sim -> {
            Node node = sim.node("a").main(() -> {
                appendForceAndRead(Path.of("picked"));
                appendForceAndRead(Path.of("other"));
            }).disk(DiskSpeed.INSTANT);
            node.fail(error, 0.1, file -> file.endsWith("picked"));
            node.start();
            Thread.sleep(1_000);
        });
        assertThat(run.counters().get("effective.disk-error")).isBetween(MANY / 10 - 41, MANY / 10 + 41);
    }

    private static void appendForceAndRead(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, CREATE, READ, WRITE)) {
            for (int i = 0; i < MANY; i++) {
                try {
                    file.write(ByteBuffer.allocate(1));
                    file.force(true);
                    file.read(ByteBuffer.allocate(1), 0);
                } catch (IOException expected) {
                    assertThat(expected.getMessage()).isIn("Input/output error", "No space left on device");
                }
            }
        }
    }

    @Test
    void stallsStrikeAsOftenAsTheySay() {
        RunResult run = Simulator.seed(1).run(sim -> {
            Node node = sim.node("a").main(() -> {
                try (FileChannel file = FileChannel.open(FILE, CREATE, WRITE)) {
                    for (int i = 0; i < MANY; i++) {
                        file.write(ByteBuffer.allocate(1));
                    }
                }
            }).disk(DiskSpeed.INSTANT).start();
            while (node.isRunning()) {
                try (Fault _ = node.fail(DiskError.STALL, 0.1)) {
                    Thread.sleep(1);
                }
            }
        });
        assertThat(run.counters().get("effective.disk-stall")).isBetween(MANY / 10 - 41, MANY / 10 + 41);
    }

    @Test
    void aRateIsWhatItSays() {
        AtomicInteger failures = new AtomicInteger();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(sim -> {
                Node node = sim.node("a").main(() -> failures.addAndGet(failures())).disk(DiskSpeed.INSTANT);
                node.fail(DiskError.WRITE, 0.1);
                node.start();
                Thread.sleep(1_000);
            });
        }
        assertThat(failures.get()).isCloseTo(SEEDS * CALLS / 10, within(127)); // three standard deviations
    }

    private static int failures() {
        int failures = 0;
        for (int i = 0; i < CALLS; i++) {
            try {
                overwrite(1);
            } catch (IOException e) {
                failures++;
            }
        }
        return failures;
    }
}
