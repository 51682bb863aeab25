package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.tests.bugs.Hunt;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Processes have ids of their own, but in containers: there each program is process 1, and again when it starts anew. */
@Tag("slow")
class ProcessIdTest {
    private static final int SEEDS = 200;
    private static final Path FILE = Path.of("/var/run/server.pid");

    /** The ids of two runs of two nodes each, after that of the test. */
    private static List<Long> ids(long seed) {
        List<Long> ids = new ArrayList<>();
        World.run(seed, sim -> {
            ids.add(ProcessHandle.current().pid());
            for (var node : List.of(World.started(sim, "a"), World.started(sim, "b"))) {
                ids.add(node.call(() -> ProcessHandle.current().pid()));
                node.restart();
                ids.add(node.call(() -> ProcessHandle.current().pid()));
                assertThat(node.call(() -> ManagementFactory.getRuntimeMXBean().getName()))
                        .isEqualTo(ids.getLast() + "@" + node.name());
            }
        });
        return ids;
    }

    @Test
    void someSeedsRunContainers() {
        var worlds = LongStream.range(0, SEEDS).mapToObj(ProcessIdTest::ids).toList();
        var containers = worlds.stream().filter(ids -> ids.getLast() == 1).toList();
        assertThat(containers).hasSizeBetween(SEEDS / 16, SEEDS / 4)
                .allSatisfy(ids -> assertThat(ids.subList(1, ids.size())).containsOnly(1L));
        assertThat(worlds).allSatisfy(ids -> assertThat(ids.getFirst()).isGreaterThan(1)).filteredOn(
                ids -> !containers.contains(ids)).allSatisfy(ids -> assertThat(new HashSet<>(ids)).hasSize(5));
    }

    @Test
    void reportTellsItToWhomItMatters() {
        long seed = LongStream.range(0, SEEDS).filter(each -> ids(each).getLast() == 1).findFirst().orElseThrow();
        assertThat(told(seed, () -> ProcessHandle.current().pid()))
                .containsExactly("sees process ID 1, as in a container");
        assertThat(told(seed, () -> 0L)).isEmpty();
    }

    private static List<String> told(long seed, Callable<Long> program) {
        var run = Worlds.run(RunOptions.of(seed).recorded(), sim -> World.started(sim, "a").call(program));
        return run.recording().events().stream().map(TraceEvent::detail).filter(text -> text.contains("container"))
                .toList();
    }

    /** A server that does not run beside itself, and is killed once. {@code claim} tells whether it may run. */
    private static SimBody server(Callable<Boolean> claim) {
        return sim -> {
            var node = sim.node("server").main(() -> {
                if (claim.call()) {
                    Thread.sleep(1_000);
                }
            }).start();
            Thread.sleep(100);
            node.kill();
            node.start();
            Thread.sleep(100);
            assertThat(node.isRunning()).isTrue();
        };
    }

    /** After a kill in a container, the file has the id of the process that reads it. */
    private static boolean claimById() throws IOException {
        if (Files.exists(FILE) && ProcessHandle.of(Long.parseLong(Files.readString(FILE))).isPresent()) {
            return false;
        }
        Files.createDirectories(FILE.getParent());
        Files.writeString(FILE, Long.toString(ProcessHandle.current().pid()));
        return true;
    }

    /** The operating system takes the lock away when the process ends. */
    private static boolean claimByLock() throws IOException {
        Files.createDirectories(FILE.getParent());
        return FileChannel.open(FILE, StandardOpenOption.CREATE, StandardOpenOption.WRITE).tryLock() != null;
    }

    @Test
    void serverThatIsKilledInAContainerTakesItselfForAnother() {
        assertThat(new Hunt("id", server(ProcessIdTest::claimById)).failing(SEEDS)).hasSizeBetween(SEEDS / 16,
                SEEDS / 4);
        assertThat(new Hunt("lock", server(ProcessIdTest::claimByLock)).failing(SEEDS)).isEmpty();
    }
}
