package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Sim;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A report names the threads that wait when a test fails, where and for whom, and leaves out what only rests. */
class WhoWaitsTest {
    /** The lines of the report, without times and numbers of lines. */
    private static List<String> waiting(String test) {
        var report = EngineTestKit.engine("detsim").selectors(selectMethod(Hanging.class, test, Sim.class))
                .configurationParameter("detsim.explain", "0").execute().testEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow()
                        .toString())
                .findFirst().orElseThrow();
        return report.lines().dropWhile(line -> !line.equals("Blocked threads:")).skip(1)
                .takeWhile(line -> line.startsWith("  "))
                .map(line -> line.strip().replaceAll("since [0-9.]+ s ", "").replaceAll(":\\d+\\)", ")")
                        .replace(Hanging.class.getName(), "Hanging"))
                .toList();
    }

    @Test
    void aShutdownHookWaitsForItsCaller() {
        assertThat(waiting("exit")).containsExactly("service/main and service/cleanup wait for each other",
                "service/main waits for service/cleanup to end, in System.exit at Hanging.lambda$exit$0(Hanging.java)",
                "service/cleanup waits for service/main to end, in Thread.join at Hanging.join(Hanging.java)");
    }

    /** Nobody reads the answer: the thread that would is in the callback. */
    @Test
    void aCallbackWaitsForItsOwnLoop() {
        assertThat(waiting("loop")).containsExactly(
                "test/event-loop waits in CompletableFuture.join at Hanging$Client.askAndWait(Hanging.java)",
                "server/main waits for bytes from test:32768, in Socket$SocketInputStream.read at Hanging.echo(Hanging.java)",
                "test has not read 1 byte from server:7");
    }

    @Test
    void aChainEndsWithItsCause() {
        assertThat(waiting("chain")).containsExactly(
                "test/pool-3-thread-1 waits for a ReentrantLock held by test/pool-2-thread-1, in ReentrantLock.lock at Hanging.lambda$chain$2(Hanging.java)",
                "test/pool-2-thread-1 waits for bytes from server:7, in Socket$SocketInputStream.read at Hanging.lambda$chain$1(Hanging.java)",
                "server/main waits for bytes from test:32768, in Socket$SocketInputStream.read at Hanging.echo(Hanging.java)");
    }

    @Test
    void aTaskWaitsForOneThatCannotBegin() {
        assertThat(waiting("pool")).containsExactly(
                "test/pool-1-thread-1 waits for a task that no thread has started, in FutureTask.get at Hanging.lambda$pool$0(Hanging.java)");
    }

    @Test
    void onlyAJoinWaitsForTheEndOfAThread() {
        assertThat(waiting("threadObjects"))
                .contains("test/idle and 1 more wait in Object.wait at Hanging.waitOn(Hanging.java)",
                        "test/parked waits in LockSupport.park at Hanging.parkWithItself(Hanging.java)")
                .anyMatch(line -> line.startsWith("test/blocked waits"))
                .noneMatch(line -> line.contains("to end") || line.contains("for itself"));
    }

    @Test
    void restIsNotNamed() {
        assertThat(waiting("nothing")).isEmpty();
    }
}
