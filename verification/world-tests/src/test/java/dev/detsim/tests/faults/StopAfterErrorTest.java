package dev.detsim.tests.faults;

import static dev.detsim.tests.faults.CallErrorsTest.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.UncaughtError;
import dev.detsim.core.trace.SystemCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A process may stop on an injected error. These tests show what counts as such a stop. */
@NullMarked
class StopAfterErrorTest {
    private static final Path FILE = Path.of("/file-a");
    private static final Path DIRECTORY = Path.of("/file-b");

    private final List<String> seen = new CopyOnWriteArrayList<>();

    private RunResult afterAFailedWrite(Node.Main main) {
        return afterAFailedWrite(Duration.ofSeconds(1), "for 60s with EIO", main);
    }

    private RunResult afterAFailedWrite(Duration test, String fault, Node.Main main) {
        return probe(test, main).run(SystemCall.APPEND, "fault file-error %s " + fault);
    }

    private CallProbe probe(Duration test, Node.Main main) {
        return new CallProbe(sim -> {
            seen.clear();
            Node node = sim.node("n").main(() -> {
                seen.add("started");
                main.run();
                Thread.sleep(Long.MAX_VALUE);
            });
            sim.faults(Faults.swarm(), List.of(node));
            node.start();
            Thread.sleep(test);
        });
    }

    @Test
    void aProcessThatStopsOnADiskErrorIsRestartedWithAWorkingDisk() {
        assertThat(afterAFailedWrite(() -> Files.writeString(FILE, "x")).failure()).isEmpty();
        assertThat(seen).hasSize(2);
        assertThat(afterAFailedWrite(() -> {
            if (!outcome(() -> Files.writeString(FILE, "x")).equals("ok")) {
                System.exit(3);
            }
        }).recording().symptoms().likelyBugs()).isEmpty();
        assertThat(seen).hasSize(2);
    }

    @Test
    void aProcessThatKeepsRunningWithoutItsThreadFails() {
        var run = afterAFailedWrite(() -> {
            Thread.ofPlatform().start(new FutureTask<>(() -> new CountDownLatch(1).await(1, TimeUnit.DAYS)));
            Files.writeString(FILE, "x");
        });

        assertThat(run.failure()).get().isInstanceOf(UncaughtError.class).asString().contains("Input/output error");
    }

    private RunResult stopsAfter(int seconds, Node.Main stop) {
        return afterAFailedWrite(Duration.ofMinutes(3), "for 0s with EIO once", () -> {
            if (!outcome(() -> Files.writeString(FILE, "x")).equals("ok")) {
                Thread.sleep(Duration.ofSeconds(seconds));
                stop.run();
            }
        });
    }

    @Test
    void anExceptionLongAfterTheErrorIsNoCorrectStop() {
        Node.Main stop = () -> Files.size(Path.of("/file-missing"));
        assertThat(stopsAfter(4, stop).failure()).isEmpty();
        assertThat(stopsAfter(6, stop).failure()).get().isInstanceOf(UncaughtError.class);
    }

    @Test
    void anExitLongAfterTheErrorGetsNoRestartButANotice() {
        assertThat(stopsAfter(59, () -> System.exit(3)).recording().symptoms().likelyBugs()).isEmpty();
        assertThat(seen).hasSize(2);
        assertThat(stopsAfter(70, () -> System.exit(3)).recording().symptoms().likelyBugs()).hasSize(1);
        assertThat(seen).hasSize(1);
    }

    /** Injects an error into the write, and then a stall of 20 s into the next mkdir. */
    private RunResult withAStall(Duration test, Node.Main main) {
        return probe(test, main).run(SystemCall.APPEND, "fault file-error %s for 0s with EIO once", SystemCall.MKDIR,
                "fault thread-stall %s for 20s");
    }

    private static Node.Main throwsAfterItsCleanUp(int seconds) {
        return () -> {
            if (!outcome(() -> Files.writeString(FILE, "x")).equals("ok")) {
                Files.createDirectory(DIRECTORY);
                Thread.sleep(Duration.ofSeconds(seconds));
                throw new IOException("the write has failed");
            }
        };
    }

    @Test
    void aStallBeforeTheExceptionDoesNotUseUpTheTimeToStop() {
        assertThat(withAStall(Duration.ofMinutes(1), throwsAfterItsCleanUp(4)).failure()).isEmpty();
        assertThat(seen).hasSize(2);
        assertThat(withAStall(Duration.ofMinutes(1), throwsAfterItsCleanUp(6)).failure()).get()
                .isInstanceOf(UncaughtError.class);
    }

    private static Node.Main leavesAThreadFor(int seconds) {
        return () -> {
            if (!outcome(() -> Files.writeString(FILE, "x")).equals("ok")) {
                Thread.ofPlatform().start(new FutureTask<>(() -> {
                    Files.createDirectory(DIRECTORY);
                    return new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
                }));
                throw new IOException("the write has failed");
            }
        };
    }

    /** The test's body ends during the stall. */
    @Test
    void aStallAfterTheExceptionOnlyPostponesTheVerdict() {
        assertThat(withAStall(Duration.ofSeconds(1), leavesAThreadFor(4)).failure()).isEmpty();
        assertThat(withAStall(Duration.ofSeconds(1), leavesAThreadFor(600)).failure()).get()
                .isInstanceOf(UncaughtError.class);
    }

    @Test
    void aProgrammingErrorIsNoCorrectStop() {
        var run = afterAFailedWrite(() -> Objects.checkIndex(outcome(() -> Files.writeString(FILE, "x")).length(), 3));

        assertThat(run.failure()).get().asString().contains("IndexOutOfBoundsException");
    }

    @Test
    void aRecoveryThatFailsAfterTheStopIsJudged() {
        var run = afterAFailedWrite(() -> {
            if (Files.exists(FILE) && Files.size(FILE) == 0) {
                throw new IOException("the file is empty");
            }
            Files.writeString(FILE, "x");
        });

        assertThat(run.failure()).get().asString().contains("the file is empty");
    }
}
