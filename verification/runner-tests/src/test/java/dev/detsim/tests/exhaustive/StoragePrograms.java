package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskProfile;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;

/** Programs that keep data on a disk. */
class StoragePrograms {
    private static final int CHANGES = 7;
    private static final Faults POWER = Faults.swarm().only(FaultKind.POWER_OFF);
    private static final Path FILE = Path.of("/tmp/value");

    private volatile int confirmed;
    private volatile boolean isFinished;

    /** Checks after each restart that all confirmed changes are there, and at most one more. */
    private void keeps(Sim sim, Journal.Bug bug) throws InterruptedException {
        Node node = sim.node("store").disk(DiskProfile.ADVERSARY).main(() -> {
            var journal = new Journal(bug, Path.of("/tmp"));
            var found = journal.numbers();
            assertThat(found).hasSizeBetween(confirmed, confirmed + 1)
                    .isEqualTo(LongStream.rangeClosed(1, found.size()).boxed().toList());
            for (confirmed = found.size(); confirmed < CHANGES; confirmed = journal.numbers().size()) {
                journal.add(confirmed + 1L);
            }
            isFinished = true;
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        sim.faults(POWER, List.of(node));
        sim.eventually("all changes are made", Duration.ofMinutes(1), () -> isFinished);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void correct(Sim sim) throws InterruptedException {
        keeps(sim, Journal.Bug.NONE);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void noChecksum(Sim sim) throws InterruptedException {
        keeps(sim, Journal.Bug.NO_CHECKSUM);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void snapshotNotFsynced(Sim sim) throws InterruptedException {
        keeps(sim, Journal.Bug.SNAPSHOT_NOT_FSYNCED);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void truncatesBeforeRename(Sim sim) throws InterruptedException {
        keeps(sim, Journal.Bug.TRUNCATES_BEFORE_RENAME);
    }

    @Simulation(seeds = 1, enumerate = "fault-pairs")
    void recoveryTruncatesFirst(Sim sim) throws InterruptedException {
        keeps(sim, Journal.Bug.RECOVERY_TRUNCATES_FIRST);
    }

    /** Runs {@code write} until it has succeeded once, and {@code check} at each start. */
    private void writes(Sim sim, Faults faults, Node.Main write, Node.Main check) throws InterruptedException {
        Node node = sim.node("store").main(() -> {
            check.run();
            if (!isFinished) {
                write.run();
                isFinished = true;
            }
            Thread.sleep(Long.MAX_VALUE);
        }).start();
        sim.faults(faults, List.of(node));
        sim.eventually("the value is written", Duration.ofMinutes(1), () -> isFinished);
        sim.heal();
    }

    /** Only a power failure after the last operation can lose a confirmed value. */
    @Simulation(seeds = 1, enumerate = "faults")
    void confirmsWithoutFsync(Sim sim) throws InterruptedException {
        writes(sim, POWER, () -> {
            FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE).write(ByteBuffer.allocate(1));
        }, () -> assertThat(!isFinished || Files.exists(FILE)).as("the confirmed value exists").isTrue());
    }

    /** Takes a synchronous write of several sectors to be atomic. */
    @Simulation(seeds = 1, enumerate = "faults,disk-states")
    void trustsASynchronousWrite(Sim sim) throws InterruptedException {
        var value = "v".repeat(2000);
        writes(sim, POWER,
                () -> Files.writeString(FILE, value, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                        StandardOpenOption.DSYNC),
                () -> assertThat(Files.exists(FILE) ? Files.readString(FILE) : "").isIn("", value));
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void ignoresAWriteError(Sim sim) throws InterruptedException {
        writes(sim, Faults.swarm().only(FaultKind.DISK_ERROR), () -> {
            try (var out = new PrintWriter(Files.newBufferedWriter(FILE))) {
                out.print("value");
            }
            assertThat(Files.size(FILE)).isPositive();
        }, () -> {});
    }

    /** Returns the sectors of a file whose pages were overwritten without an fsync, after a power failure: o for old, n for new. */
    static String overwritten(Sim sim, DiskProfile profile, int pages) throws Exception {
        Node node = sim.node("store").disk(profile).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        node.call(() -> {
            try (var file = FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var directory = FileChannel.open(FILE.resolveSibling("."))) {
                file.write(StandardCharsets.US_ASCII.encode("o".repeat(4096 * pages)), 0);
                file.force(true);
                directory.force(true);
                return file.write(StandardCharsets.US_ASCII.encode("n".repeat(4096 * pages)), 0);
            }
        });
        node.powerOff();
        node.restart();
        String bytes = node.call(() -> Files.readString(FILE));
        return IntStream.range(0, 8 * pages).mapToObj(sector -> bytes.substring(512 * sector, 512 * sector + 1))
                .collect(Collectors.joining());
    }

    @Simulation(seeds = 1, enumerate = "disk-states")
    void failsIfPagesAlternate(Sim sim) throws Exception {
        assertThat(overwritten(sim, DiskProfile.BTRFS, 4)).doesNotMatch("o+n+o+n+");
    }

    @Simulation(seeds = 1, enumerate = "disk-states")
    void survivesAnyPages(Sim sim) throws Exception {
        assertThat(overwritten(sim, DiskProfile.BTRFS, 4)).hasSize(32);
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void hasNoFaults(Sim sim) {
        assertThat(sim.now()).isLessThan(Duration.ofSeconds(1));
    }

    @Simulation(seeds = 20)
    void endsAtOnce(Sim sim) {
        sim.faults(Faults.swarm().only(FaultKind.PAUSE),
                List.of(sim.node("idle").main(() -> Thread.sleep(Long.MAX_VALUE)).start()));
    }

    @Simulation(seeds = 1, enumerate = "faults")
    void assumesTooMuch(Sim sim) {
        Assumptions.assumeTrue(sim.seed() > 0);
    }

    /** Its node cannot start after the teardown. */
    static class WithTeardown {
        private volatile boolean isTornDown;

        @Simulation(seeds = 1, enumerate = "faults")
        void idles(Sim sim) throws InterruptedException {
            Node node = sim.node("idle").main(() -> {
                assertThat(isTornDown).isFalse();
                Thread.sleep(Long.MAX_VALUE);
            }).start();
            Thread.sleep(1);
            sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(node));
        }

        @AfterEach
        void tearDown() {
            isTornDown = true;
        }
    }

    @Simulation(enumerate = "fault")
    void isMisspelled(Sim sim) {
        assertThat(sim).isNotNull();
    }
}
