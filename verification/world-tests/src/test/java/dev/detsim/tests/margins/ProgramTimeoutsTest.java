package dev.detsim.tests.margins;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.workload.UniqueIdWorkload;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Which waits count as the program's timeouts. */
@SuppressWarnings("AddressSelection") // A node has one address.
class ProgramTimeoutsTest {
    private final Semaphore ticks = new Semaphore(0);

    private static List<Long> timeouts(SimBody body) {
        return Simulator.seed(1).delays(Delays.NONE).run(sim -> {
            sim.faults(Faults.swarm().only(FaultKind.CLOCK_JUMP),
                    List.of(sim.node("idle").main(() -> Thread.sleep(Long.MAX_VALUE)).start()));
            body.run(sim);
        }).counters().keySet().stream().filter(name -> name.startsWith(CounterNames.TIMEOUT))
                .map(name -> Long.valueOf(name.substring(CounterNames.TIMEOUT.length()))).sorted().toList();
    }

    /** Repeats a wait on a node, while the test releases a tick and sends a message every 10 ms. */
    private void repeat(Sim sim, Node.Main wait) throws InterruptedException {
        sim.node("waiter").main(() -> {
            while (true) {
                wait.run();
            }
        }).start();
        for (int tick = 0; tick < 500; tick++) {
            Thread.sleep(10);
            ticks.release();
            sim.network().mailbox().send("waiter", tick % 50 == 0 ? "wanted" : tick);
        }
    }

    @Test
    void aWaitThatEndsEarlyHasATimeout() {
        assertThat(timeouts(sim -> repeat(sim, () -> assertThat(ticks.tryAcquire(150, MILLISECONDS)).isTrue())))
                .containsExactly(150L);
    }

    /** Each unwanted message wakes the thread, which then waits for the rest of its time. */
    @Test
    void theRestOfATimeoutIsNoneOfItsOwn() {
        assertThat(timeouts(
                sim -> repeat(sim, () -> sim.network().mailbox().receive(String.class, Duration.ofSeconds(30)))))
                .containsExactly(30_000L);
    }

    @Test
    void sleepsAndRandomWaitsAreNoTimeouts() {
        assertThat(timeouts(sim -> repeat(sim, () -> Thread.sleep(100)))).isEmpty();
        assertThat(timeouts(sim -> repeat(sim, () -> assertThat(
                ticks.tryAcquire(ThreadLocalRandom.current().nextLong(150_000, 299_000), MICROSECONDS)).isTrue())))
                .isEmpty();
    }

    /** The kernel's timer for 20 s is up to 20 ms late. */
    @Test
    void aSocketHasTheTimeoutThatTheProgramHasSet() {
        assertThat(timeouts(sim -> {
            sim.node("echo").main(() -> {
                try (var listener = new ServerSocket(7000); var socket = listener.accept()) {
                    socket.getInputStream().transferTo(socket.getOutputStream());
                }
            }).start().awaitPort(7000, Duration.ofSeconds(1));
            repeat(sim, () -> {
                try (var socket = new Socket("echo", 7000)) {
                    socket.setSoTimeout(20_000);
                    while (true) {
                        socket.getOutputStream().write(1);
                        assertThat(socket.getInputStream().read()).isOne();
                        Thread.sleep(500);
                    }
                }
            });
        })).containsExactly(20_000L);
    }

    @Test
    void aWorkloadAddsNoTimeoutOfItsOwn() {
        var next = new AtomicLong();
        assertThat(timeouts(sim -> new UniqueIdWorkload(_ -> () -> {
            Thread.sleep(1);
            return next.incrementAndGet();
        }).run(sim))).isEmpty();
    }
}
