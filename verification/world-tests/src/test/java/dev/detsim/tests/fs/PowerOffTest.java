package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskProfile;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a node finds on its disk after it has lost its power. */
class PowerOffTest {
    private static final int SEEDS = 150;

    private static void write(boolean force) throws IOException {
        try (FileChannel file = FileChannel.open(Path.of("log"), CREATE, WRITE)) {
            file.write(ByteBuffer.wrap("written".getBytes()));
            if (force) {
                file.force(true);
                forceNames();
            }
        }
    }

    private static void store(boolean force) throws IOException {
        try (FileChannel file = FileChannel.open(Path.of("log"), CREATE, READ, WRITE)) {
            MappedByteBuffer map = file.map(MapMode.READ_WRITE, 0, 7);
            map.put("written".getBytes());
            if (force) {
                map.force();
                forceNames();
            }
        }
    }

    private static void forceNames() throws IOException {
        try (FileChannel directory = FileChannel.open(Path.of("").toAbsolutePath(), READ)) {
            directory.force(true);
        }
    }

    private static String found() throws IOException {
        return Files.exists(Path.of("log")) ? Files.readString(Path.of("log")).replace("\0", "0") : "nothing";
    }

    /** What is there afterwards, under all seeds. */
    private static Set<String> after(Consumer<Node> end, DiskProfile profile, boolean force) {
        return after(end, profile, () -> write(force));
    }

    private static Set<String> after(Consumer<Node> end, DiskProfile profile, Node.Main main) {
        return after(end, profile, main, PowerOffTest::found);
    }

    private static Set<String> after(Consumer<Node> end, DiskProfile profile, Node.Main main, Callable<String> look) {
        Set<String> states = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(sim -> {
                Node node = sim.node("a").disk(profile).main(main).start();
                Thread.sleep(1_000);
                end.accept(node);
                node.main(() -> Thread.sleep(1_000)).start();
                states.add(node.call(look));
            });
        }
        return states;
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void whatWasForcedIsThere(DiskProfile profile) {
        assertThat(after(Node::powerOff, profile, true)).containsExactly("written");
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void mappedFilesLoseWhatWasNotForced(DiskProfile profile) {
        assertThat(after(Node::powerOff, profile, () -> store(true))).containsExactly("written");
        assertThat(after(Node::powerOff, profile, () -> store(false))).contains("0000000", "written");
        assertThat(after(Node::kill, profile, () -> store(false))).containsExactly("written");
    }

    /** Of two pages the first one is forced, by another mapping of the file than that of the second. */
    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aForceOfAMappingLeavesTheRestOfTheFile(DiskProfile profile) {
        assertThat(after(Node::powerOff, profile, () -> {
            store(true);
            try (FileChannel file = FileChannel.open(Path.of("log"), READ, WRITE)) {
                file.write(ByteBuffer.allocate(1), 2 * 4096 - 1);
                file.force(true);
                MappedByteBuffer first = file.map(MapMode.READ_WRITE, 0, 4096);
                MappedByteBuffer second = file.map(MapMode.READ_WRITE, 4096, 4096);
                second.put(0, (byte) 'x');
                first.put(0, (byte) 'W');
                first.force();
            }
        }, () -> Files.readString(Path.of("log")).replace("\0", ""))).containsExactly("Written", "Writtenx");
    }

    @Test
    void whatWasNotForcedIsThereOrNotOrInPart() {
        assertThat(after(Node::powerOff, DiskProfile.EXT4, false)).containsExactly("", "0000000", "nothing", "written");
        assertThat(after(Node::powerOff, DiskProfile.XFS, false)).containsExactly("", "nothing", "written");
    }

    /** As many runs as there are ways to lose something. */
    @Test
    void eachStateComesInItsTurn() {
        Set<String> states = new TreeSet<>();
        int runs = Simulator.seed(1).runEachLoss(sim -> {
            Node node = sim.node("a").main(() -> write(false)).start();
            Thread.sleep(1_000);
            node.powerOff();
            states.add(node.main(() -> Thread.sleep(1_000)).start().call(PowerOffTest::found));
        });
        assertThat(states).containsExactly("", "0000000", "nothing", "written");
        assertThat(runs).isBetween(4, 100);
    }

    @Test
    void theHomeOfAUserIsThereFromTheBeginning() {
        Simulator.seed(1).runEachLoss(sim -> {
            Node node = sim.node("a").main(() -> Thread.sleep(1_000)).start();
            assertThat(node.call(() -> Files.exists(Path.of("/home/user")))).isTrue();
            node.powerOff();
            assertThat(node.start().call(() -> Files.exists(Path.of("/home/user")))).isTrue();
        });
    }

    @Test
    void aKillLosesNothing() {
        assertThat(after(Node::kill, DiskProfile.ADVERSARY, false)).containsExactly("written");
    }

    @Test
    void afterAMinuteAllIsDurable() {
        assertThat(after(node -> {
            rest();
            node.powerOff();
        }, DiskProfile.ADVERSARY, false)).containsExactly("written");
    }

    private static void rest() {
        try {
            Thread.sleep(Duration.ofSeconds(65));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aSeedLosesTheSameEachTime() {
        assertThat(run(3).hash()).isEqualTo(run(3).hash());
        assertThat(run(3).hash()).isNotEqualTo(run(4).hash());
    }

    private static RunResult run(long seed) {
        return Simulator.seed(seed).result(PowerOffTest::loseThrice);
    }

    private static void loseThrice(Sim sim) throws Exception {
        Node node = sim.node("a").main(() -> write(false)).start();
        for (int i = 0; i < 3; i++) {
            Thread.sleep(10);
            node.powerOff();
            assertThat(node.isRunning()).isFalse();
            node.restart();
        }
    }
}
