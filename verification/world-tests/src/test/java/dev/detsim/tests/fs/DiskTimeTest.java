package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.DiskSpeed;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Disks take time, in which others run. */
class DiskTimeTest {
    private static final DiskSpeed EVEN = new DiskSpeed(Duration.ZERO, Duration.ofMillis(10), 0);

    private static void force(Path path) throws IOException {
        try (FileChannel file = FileChannel.open(path, CREATE, WRITE)) {
            file.write(ByteBuffer.allocate(1));
            file.force(true);
        }
    }

    private static void inWorlds(SimBody body) {
        for (long seed = 0; seed < 10; seed++) {
            Simulator.seed(seed).delays(Delays.NONE).run(body);
        }
    }

    @Test
    void anFsyncTakesItsTime() {
        inWorlds(sim -> {
            sim.node("a").disk(EVEN).main(() -> {
                long before = System.nanoTime();
                force(Path.of("a"));
                assertThat(System.nanoTime() - before).isBetween(10_000_000L, 20_100_000L);
            }).start();
            Thread.sleep(100);
        });
    }

    @Test
    void othersRunWhileTheDiskWorks() {
        inWorlds(sim -> {
            AtomicInteger turns = new AtomicInteger();
            sim.node("a").disk(EVEN).main(() -> {
                Thread other = Thread.ofPlatform().start(() -> countMillis(turns));
                force(Path.of("a"));
                other.interrupt();
            }).start();
            Thread.sleep(100);
            assertThat(turns.get()).isBetween(9, 20);
        });
    }

    private static void countMillis(AtomicInteger turns) {
        try {
            while (true) {
                Thread.sleep(1);
                turns.incrementAndGet();
            }
        } catch (InterruptedException e) {
            // the disk is done
        }
    }

    @Test
    void aKillFallsBetweenAWriteAndWhatFollowsIt() {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        for (long seed = 0; seed < 50; seed++) {
            Simulator.seed(seed).run(sim -> killWhileWriting(sim, seen));
        }
        assertThat(seen).contains("same", "differ");
    }

    private static void killWhileWriting(Sim sim, Set<String> seen) throws Exception {
        var node = sim.node("a").disk(DiskSpeed.SSD).main(() -> {
            for (int i = 0; true; i++) {
                for (Path path : new Path[] {Path.of("one"), Path.of("two")}) {
                    Files.writeString(path, "" + i);
                    force(Path.of("log"));
                }
                Thread.sleep(1);
            }
        }).start();
        Thread.sleep(50);
        node.kill();
        node.main(() -> seen
                .add(Files.readString(Path.of("one")).equals(Files.readString(Path.of("two"))) ? "same" : "differ"))
                .start();
        Thread.sleep(50);
    }
}
