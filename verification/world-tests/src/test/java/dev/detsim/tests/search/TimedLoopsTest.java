package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A stress test that runs by the clock makes a bounded number of iterations, and one that counts its iterations does not time out. */
@Tag("slow")
class TimedLoopsTest {
    private static final String SCHEDULE = "\nseed 1\nswitches accesses 8 starts 0 others 1\ndelays none";

    @Test
    void loopsThatCheckTheClockEndSoon() {
        assertThat(iterationsByTheClock(Duration.ofSeconds(3))).isBetween(100_000L, 4_000_000L);
    }

    private static long iterationsByTheClock(Duration duration) {
        var iterations = new AtomicLong();
        run(() -> {
            long end = System.nanoTime() + duration.toNanos();
            Runnable loop = () -> {
                while (System.nanoTime() - end < 0) {
                    iterations.incrementAndGet();
                }
            };
            var other = Thread.ofPlatform().start(loop);
            loop.run();
            other.join();
        });
        return iterations.get();
    }

    @Test
    void loopsThatASleepingThreadOfANodeStopsEndSoon() {
        var iterations = new AtomicLong();
        var run = Worlds.run(RunOptions.of(PlanText.parse("format 5" + SCHEDULE)), sim -> {
            var isDone = new AtomicBoolean();
            var ended = new CountDownLatch(1);
            sim.node("stress").main(() -> {
                var permits = new Semaphore(0);
                for (int i = 0; i < 2; i++) {
                    Thread.ofPlatform().start(() -> {
                        while (!isDone.get()) {
                            permits.release();
                            iterations.incrementAndGet();
                        }
                    });
                }
                Thread.sleep(3_000);
                isDone.set(true);
                ended.countDown();
            }).start();
            ended.await();
        });
        assertThat(run.failure()).isEmpty();
        assertThat(iterations.get()).isBetween(500_000L, 4_000_000L);
    }

    /** The sleeping thread is a background task here, so nothing indicates that the loops run by the clock. */
    @Test
    void countedLoopsAreNotSlowedDownTowardsATimeout() {
        var run = Worlds.run(RunOptions.of(PlanText.parse("format 5" + SCHEDULE)), sim -> {
            sim.node("idle").main(() -> Thread.sleep(Duration.ofMinutes(1))).start();
            var done = new CountDownLatch(2);
            var permits = new Semaphore(0);
            for (int i = 0; i < 2; i++) {
                Thread.ofPlatform().start(() -> {
                    for (int n = 0; n < 800_000; n++) {
                        permits.release();
                    }
                    done.countDown();
                });
            }
            assertThat(done.await(1, TimeUnit.SECONDS)).isTrue();
        });
        assertThat(run.failure()).isEmpty();
    }

    @Test
    void periodicWorkIsNotSlowedDown() {
        run(() -> {
            long begin = System.nanoTime();
            for (int tick = 0; tick < 400; tick++) {
                for (int i = 0; i < 500; i++) {
                    assertThat(System.nanoTime() - begin).isLessThan(Duration.ofMillis(600).toNanos());
                }
                Thread.sleep(1);
            }
        });
    }

    @Test
    void gettersOfAnOpenSocketAreNoSpinLoopButWaitingForItsCloseIs() {
        Simulator.seed(0).delays(Delays.NONE).run(_ -> {
            try (var server = new ServerSocket(0);
                    var socket = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort())) {
                long begin = System.nanoTime();
                for (int i = 0; i < 2_000_000; i++) {
                    socket.getInputStream();
                }
                assertThat(System.nanoTime() - begin).isLessThan(Duration.ofSeconds(10).toNanos());
                var closer = new FutureTask<>(() -> closeLater(socket));
                Thread.ofPlatform().start(closer);
                boolean isClosed = false;
                while (!isClosed) {
                    isClosed = socket.isClosed();
                }
                assertThat(closer.get()).isTrue();
            }
        });
    }

    private static boolean closeLater(Socket socket) throws IOException, InterruptedException {
        Thread.sleep(1_000);
        socket.close();
        return true;
    }

    private static void run(Executable body) {
        var run = Worlds.run(RunOptions.of(PlanText.parse("format 5" + SCHEDULE)), _ -> body.execute());
        assertThat(run.failure()).isEmpty();
    }
}
