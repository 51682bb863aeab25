package dev.detsim.tests.record;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Kind;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The record of a run has the locks of files, and why they were given back. */
class LockedFilesTest {
    private static final Path FILE = Path.of("orders.lock");

    private static List<String> locks(SimBody body) {
        var recorded = Worlds.run(RunOptions.of(5).recorded(), body);
        assertThat(recorded.failure()).isEmpty();
        assertThat(recorded.hash()).isEqualTo(Worlds.run(RunOptions.of(5), body).hash());
        return recorded.events().stream().filter(event -> event.kind() == Kind.DISK)
                .map(event -> event.place() + " " + event.detail()).filter(text -> text.contains("lock ")).toList();
    }

    @Test
    void lockedAndUnlocked() {
        assertThat(locks(_ -> {
            try (var file = FileChannel.open(FILE, CREATE, WRITE); var _ = file.lock()) {
                Thread.sleep(1);
            }
        })).containsExactly("test/main lock orders.lock", "test/main unlock orders.lock");
    }

    /** As on Linux: who closes any handle of a file loses all locks on it, and only the record can tell why. */
    @Test
    void anotherHandleOfTheFileWasClosed() {
        assertThat(locks(_ -> {
            try (var file = FileChannel.open(FILE, CREATE, WRITE)) {
                var _ = file.lock(3, 10, false);
                FileChannel.open(FILE, WRITE).close();
            }
        })).startsWith("test/main lock 10 bytes at offset 3 of orders.lock",
                "test/main unlock orders.lock, because another descriptor of the file was closed");
    }

    @Test
    void theProcessHasEnded() {
        assertThat(locks(sim -> {
            var node = sim.node("n").main(() -> {
                var _ = FileChannel.open(FILE, CREATE, WRITE).lock();
                Thread.sleep(60_000);
            }).start();
            Thread.sleep(1000);
            node.kill();
        })).containsExactly("n/main lock orders.lock", "n unlock orders.lock, because its process ended");
    }
}
