package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks that nodes share, limit, begin with, and leave behind. */
class DisksOfNodesTest {
    private static final Path FILE = Path.of("/home/user/file");
    @TempDir
    Path real;

    private static void run(RunOptions options, SimBody body) {
        assertThat(Worlds.run(options, body).failure()).isEmpty();
    }

    private static Node started(Sim sim, String name) {
        return sim.node(name).main(() -> Thread.sleep(1_000_000)).start();
    }

    private static Node sharing(Sim sim, Node other) {
        return started(sim, "b").disk(other);
    }

    private static boolean lock() throws IOException {
        FileLock lock = FileChannel.open(FILE, CREATE, WRITE).tryLock();
        return lock != null;
    }

    @Test
    void nodesThatShareADiskSeeEachOthersLocks() {
        run(RunOptions.of(1), sim -> {
            Node a = started(sim, "a");
            Node b = sharing(sim, a);
            assertThat(a.call(DisksOfNodesTest::lock)).isTrue();
            assertThat(b.call(DisksOfNodesTest::lock)).isFalse();
            a.kill();
            assertThat(b.call(DisksOfNodesTest::lock)).isTrue();
        });
    }

    @Test
    void disksAreSharedWithinAWorld() {
        Node[] old = new Node[1];
        run(RunOptions.of(1), sim -> old[0] = started(sim, "old"));
        run(RunOptions.of(1), sim -> assertThatThrownBy(() -> started(sim, "a").disk(old[0]))
                .isInstanceOf(IllegalArgumentException.class).hasMessage("node [old] belongs to another simulation:"
                        + " create nodes in the test method, not in static fields"));
    }

    @Test
    void aSharedDiskHasAPowerOfItsOwn() {
        run(RunOptions.of(1), sim -> {
            Node a = started(sim, "a");
            Node b = sharing(sim, a);
            a.call(() -> Files.writeString(FILE, "written"));
            a.powerOff();
            assertThat(b.call(() -> Files.readString(FILE))).isEqualTo("written");
        });
    }

    /** The must-fail twin. */
    @Test
    void otherNodesHaveDisksOfTheirOwn() {
        run(RunOptions.of(1), sim -> {
            started(sim, "a").call(() -> Files.writeString(FILE, "written"));
            assertThat(started(sim, "b").call(() -> Files.exists(FILE))).isFalse();
        });
    }

    @Test
    void aQuotaIsForAllFilesTogether() {
        run(RunOptions.of(1), sim -> {
            Node node = started(sim, "a").quota(100);
            Path other = FILE.resolveSibling("other");
            node.call(() -> Files.write(FILE, new byte[60]));
            assertThatThrownBy(() -> node.call(() -> Files.write(other, new byte[41]))).isInstanceOf(IOException.class)
                    .hasMessage("Disk quota exceeded");
            node.call(() -> Files.write(other, new byte[40]));
            assertThatThrownBy(() -> node.call(() -> Files.write(other, new byte[1], APPEND)))
                    .hasMessage("Disk quota exceeded");
            node.call(() -> Files.deleteIfExists(FILE));
            node.call(() -> Files.write(other, new byte[60], APPEND));
        });
    }

    @Test
    void aDiskMayBeginWithARealDirectory() throws IOException {
        Files.writeString(Files.createDirectory(real.resolve("inner")).resolve("file"), "real");
        run(RunOptions.of(1), sim -> {
            Path data = Path.of("/home/user/data");
            Node node = started(sim, "a").copyIn(real, data);
            Path file = data.resolve("inner/file");
            assertThat(node.call(() -> Files.readString(file))).isEqualTo("real");
            node.call(() -> Files.writeString(file, "changed"));
            node.powerOff();
            assertThat(node.start().call(() -> Files.exists(file))).isTrue();
            assertThatThrownBy(() -> node.copyIn(real.resolve("none"), Path.of("/home/user/none")))
                    .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("No such file or directory");
            assertThatThrownBy(() -> node.copyIn(real, data)).hasMessageContaining("File exists");
        });
        assertThat(real.resolve("inner/file")).hasContent("real");
    }

    /** Ten thousand worlds need no more than one. */
    @Test
    void memoryOfMappedFilesIsUsedAgain() {
        Set<Long> addresses = new TreeSet<>();
        for (int seed = 0; seed < 20; seed++) {
            run(RunOptions.of(seed), _ -> {
                try (FileChannel file = FileChannel.open(FILE, CREATE, READ, WRITE)) {
                    addresses.add(MemorySegment.ofBuffer(file.map(MapMode.READ_WRITE, 0, 100)).address());
                }
            });
        }
        assertThat(addresses).hasSize(1);
    }

    /** Whatever ended the run. */
    @Test
    void disksAreWrittenOutAfterAFailure() {
        SimBody fails = sim -> {
            started(sim, "a").call(() -> Files.writeString(FILE, "evidence"));
            throw new AssertionError("wrong");
        };
        assertThat(Worlds.run(RunOptions.of(1).disksWrittenTo(real.toString()), fails).failure()).isPresent();
        assertThat(real.resolve("a/home/user/file")).hasContent("evidence");
    }
}
