package dev.detsim.tests.fs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DiskError;
import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Simulator;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** What a program may rely on when a force has failed, or has concerned a part of a file. As seen on ext4. */
class FailedForcesTest {
    private static final int SEEDS = 40;
    private static final int PAGE = 4096;
    private static final Path LOG = Path.of("log");

    /** What the log is after a loss of power, under all seeds, if the first force of a program fails. */
    private static Set<String> logsAfter(Node.Main main) {
        return logsAfter(main, 1, () -> Files.readString(LOG));
    }

    private static Set<String> logsAfter(Node.Main main, int failing, Callable<String> look) {
        Set<String> logs = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(sim -> {
                int[] forces = {0};
                Node node = sim.node("a").main(main);
                node.fail(DiskError.FORCE, 1, _ -> ++forces[0] == failing);
                node.start();
                Thread.sleep(1_000);
                node.powerOff();
                node.main(() -> Thread.sleep(1_000)).start();
                logs.add(node.call(look));
            });
        }
        return logs;
    }

    @Test
    void aRecordThatCouldNotBeSyncedIsWrittenAgainByARetry() {
        assertThat(logsAfter(() -> {
            try (FileChannel log = FileChannel.open(LOG, CREATE, WRITE, DSYNC)) {
                ByteBuffer record = UTF_8.encode("record");
                assertThatThrownBy(() -> log.write(record)).hasMessage("Input/output error");
                assertThat(log.position()).isZero();
                assertThat(log.size()).isEqualTo(record.remaining());
                log.write(record);
            }
        })).containsExactly("record");
    }

    @Test
    void severalBuffersAreAsTheyWere() {
        assertThat(logsAfter(() -> {
            try (FileChannel log = FileChannel.open(LOG, CREATE, WRITE, DSYNC)) {
                ByteBuffer[] records = {UTF_8.encode("one"), UTF_8.encode("two")};
                assertThatThrownBy(() -> log.write(records)).hasMessage("Input/output error");
                log.write(records);
            }
        })).containsExactly("onetwo");
    }

    @Test
    void aRetryOfARandomAccessFileWritesInTheSamePlace() {
        assertThat(logsAfter(() -> {
            try (RandomAccessFile log = new RandomAccessFile("log", "rwd")) {
                assertThatThrownBy(() -> log.write("record".getBytes(UTF_8))).hasMessage("Input/output error");
                log.write("record".getBytes(UTF_8));
            }
        })).containsExactly("record");
    }

    /** The kernel has told the program once, and does not try again: errseq_t. */
    @Test
    void allWhoHaveTheFileOpenHearOfAFailureOnce() {
        Simulator.seed(1).run(sim -> {
            Node node = sim.node("a").main(() -> Thread.sleep(Duration.ofMinutes(1))).start();
            node.call(() -> {
                try (FileChannel one = FileChannel.open(LOG, CREATE, WRITE);
                        FileChannel two = FileChannel.open(LOG, WRITE)) {
                    one.write(ByteBuffer.allocate(1));
                    try (Fault _ = node.fail(DiskError.FORCE, 1)) {
                        assertThatThrownBy(() -> one.force(true)).hasMessage("Input/output error");
                    }
                    FileChannel.open(LOG, WRITE).force(true);
                    assertThatThrownBy(() -> two.force(true)).hasMessage("Input/output error");
                    one.force(true);
                    two.force(true);
                }
                return null;
            });
        });
    }

    private static void commit(boolean forced) throws IOException {
        Files.write(LOG, new byte[2 * PAGE]);
        try (FileChannel pages = FileChannel.open(LOG, WRITE); FileChannel end = FileChannel.open(LOG, WRITE, DSYNC)) {
            pages.force(true);
            pages.write(UTF_8.encode("page"));
            if (forced) {
                pages.force(true);
            }
            end.write(UTF_8.encode("commit"), 2 * PAGE);
        }
    }

    /** A commit record that is synced says nothing of pages that were written through another channel. */
    @Test
    void aSyncedWriteMakesItsOwnBytesDurableOnly() {
        Callable<String> look = () -> Files.readString(LOG).replace("\0", "");
        assertThat(logsAfter(() -> commit(false), 0, look)).containsExactly("commit", "pagecommit");
        assertThat(logsAfter(() -> commit(true), 0, look)).containsExactly("pagecommit");
    }

    /** Bytes whose turn has not come are not lost with those that failed. */
    @Test
    void aFailedWriteLeavesOtherBytesToTheNextForce() {
        assertThat(logsAfter(() -> {
            Files.write(LOG, new byte[2 * PAGE]);
            try (FileChannel log = FileChannel.open(LOG, WRITE);
                    FileChannel end = FileChannel.open(LOG, WRITE, DSYNC)) {
                log.write(UTF_8.encode("page"));
                assertThatThrownBy(() -> end.write(ByteBuffer.allocate(1), PAGE)).hasMessage("Input/output error");
                end.force(true);
            }
        }, 1, () -> Files.readString(LOG).replace("\0", ""))).containsExactly("page");
    }
}
