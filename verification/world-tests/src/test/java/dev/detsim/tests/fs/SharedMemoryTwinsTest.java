package dev.detsim.tests.fs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** {@code /dev/shm}, which is a file system of its own on any Linux. */
class SharedMemoryTwinsTest {
    private static final Path MEMORY = Path.of("/dev/shm");

    @TwinTest(seeds = 3)
    void nothingIsRenamedIntoOrOutOfIt() throws Exception {
        Path file = Files.write(Files.createTempFile(MEMORY, "detsim", ""), "text".getBytes(UTF_8));
        Path target = Files.createTempDirectory("disk").resolve("file");
        assertThat(Files.getFileStore(file)).isNotEqualTo(Files.getFileStore(target.getParent()));
        assertThatThrownBy(() -> Files.move(file, target, StandardCopyOption.ATOMIC_MOVE))
                .isInstanceOf(AtomicMoveNotSupportedException.class).hasMessageEndingWith("Invalid cross-device link");
        assertThatThrownBy(() -> Files.createLink(target, file)).isInstanceOf(FileSystemException.class)
                .hasMessageEndingWith("Invalid cross-device link");
        assertThat(file.toFile().renameTo(target.toFile())).isFalse();
        Files.move(file, target);
        assertThat(Files.readString(target)).isEqualTo("text");
        assertThat(file).doesNotExist();
    }

    /** Whatever was forced. A kill leaves it. */
    @Test
    void itIsEmptyAfterALossOfPower() {
        Simulator.seed(1).run(sim -> {
            Path file = MEMORY.resolve("queue");
            Node node = sim.node("a").main(() -> Thread.sleep(Duration.ofMinutes(1))).start();
            node.call(() -> Files.write(file, new byte[1], java.nio.file.StandardOpenOption.CREATE,
                    java.nio.file.StandardOpenOption.DSYNC));
            node.restart();
            assertThat(node.call(() -> Files.exists(file))).isTrue();
            node.powerOff();
            node.start();
            assertThat(node.call(() -> Files.exists(file))).isFalse();
            assertThat(node.call(() -> Files.isDirectory(MEMORY))).isTrue();
        });
    }
}
