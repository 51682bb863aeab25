package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DiskError;
import dev.detsim.Node;
import dev.detsim.Simulator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What is left of the last record when a disk is full. */
class FullDisksTest {
    private static final int SEEDS = 40;
    private static final int RECORD = 100;
    private static final Path LOG = Path.of("log");

    /** A node whose main does nothing. */
    private interface Body {
        void run(Node node) throws Exception;
    }

    private static void with(long seed, Body body) {
        Simulator.seed(seed).run(sim -> body.run(sim.node("a").main(() -> Thread.sleep(Duration.ofHours(1))).start()));
    }

    private static Object append() throws IOException {
        return Files.write(LOG, new byte[RECORD], CREATE, APPEND);
    }

    @Test
    void theLastRecordMayBeThereInPart() {
        Set<String> tails = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            with(seed, node -> {
                node.call(FullDisksTest::append);
                node.fail(DiskError.FULL, 1);
                assertThatThrownBy(() -> node.call(FullDisksTest::append)).hasMessage("No space left on device");
                long size = node.call(() -> Files.size(LOG));
                assertThat(size).isBetween((long) RECORD, 2L * RECORD - 1);
                tails.add(size == RECORD ? "none" : "a part");
            });
        }
        assertThat(tails).containsExactly("a part", "none");
    }

    /** As write(2): the count is less than was asked for, and the next call fails. */
    @Test
    void aChannelTakesWhatThereIsRoomFor() {
        with(1, node -> {
            node.quota(250);
            node.call(() -> {
                try (FileChannel log = FileChannel.open(LOG, CREATE, APPEND)) {
                    ByteBuffer[] records = {ByteBuffer.allocate(2 * RECORD), ByteBuffer.allocate(RECORD)};
                    assertThat(log.write(records)).isEqualTo(250);
                    assertThat(records[1].position()).isEqualTo(50);
                    assertThatThrownBy(() -> log.write(records)).hasMessage("Disk quota exceeded");
                    assertThat(records[1].position()).isEqualTo(50);
                    assertThat(log.size()).isEqualTo(250);
                }
                return null;
            });
        });
    }
}
