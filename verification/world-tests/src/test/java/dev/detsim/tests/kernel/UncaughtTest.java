package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.UncaughtError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An exception that nobody catches fails the run, whichever thread it ends; what is handled, allowed or a kill does not. */
class UncaughtTest {
    private static final String THROWN = "java.lang.IllegalStateException: disk is full";

    private static void fail() {
        throw new IllegalStateException("disk is full");
    }

    private static void assertFails(String thread, String node, SimBody body) {
        RunResult run = Worlds.run(RunOptions.of(3), sim -> {
            body.run(sim);
            Thread.sleep(1000);
        });
        assertThat(run.failure().orElseThrow()).isInstanceOf(UncaughtError.class)
                .hasMessage("uncaught exception in thread " + thread + " of node " + node + ": " + THROWN)
                .hasCauseInstanceOf(IllegalStateException.class);
        assertThat(run.failure().get().getStackTrace()[0].getMethodName()).isEqualTo("fail");
        assertThat(run.nanos()).as("the run ends there").isLessThan(TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void ofTheMainThreadOfANode() {
        assertFails("main", "server", sim -> sim.node("server").main(UncaughtTest::fail).start());
    }

    @Test
    void ofAThreadOfTheTest() {
        assertFails("Thread-0", "test", _ -> new Thread(UncaughtTest::fail).start());
    }

    @Test
    void ofAThreadThatANodeStartsLater() {
        assertFails("late", "server", sim -> sim.node("server").main(() -> {
            Thread.sleep(100);
            Thread.ofPlatform().daemon().name("late").start(UncaughtTest::fail);
            Thread.sleep(5000);
        }).start());
    }

    @Test
    void ofAVirtualThread() {
        assertFails("v", "test", _ -> Thread.ofVirtual().name("v").start(UncaughtTest::fail));
    }

    @Test
    void ofAPool() {
        assertFails("pool-1-thread-1", "test", _ -> Executors.newCachedThreadPool().execute(UncaughtTest::fail));
    }

    @Test
    void ofAForkJoinPool() {
        assertFails("ForkJoinPool-1-worker-1", "test", _ -> new ForkJoinPool(1).execute(UncaughtTest::fail));
    }

    @Test
    void ofATimer() {
        assertFails("tick", "test", _ -> new Timer("tick").schedule(new TimerTask() {
            @Override
            public void run() {
                fail();
            }
        }, 10));
    }

    @Test
    void ofAShutdownHook() {
        assertFails("hook", "server", sim -> sim.node("server").main(
                () -> Runtime.getRuntime().addShutdownHook(new Thread(UncaughtTest::fail, "hook"))).start());
    }

    @Test
    void ofAHandler() {
        Thread.UncaughtExceptionHandler handler = (_, _) -> fail();
        assertFails("p", "test",
                _ -> Thread.ofPlatform().name("p").uncaughtExceptionHandler(handler).start(UncaughtTest::fail));
        assertFails("v", "test",
                _ -> Thread.ofVirtual().name("v").uncaughtExceptionHandler(handler).start(UncaughtTest::fail));
    }

    @Test
    void whatTheProgramHandlesIsNone() {
        Runs.passing(3, sim -> {
            sim.node("server").main(() -> {
                Thread.setDefaultUncaughtExceptionHandler((_, _) -> {});
                fail();
            }).start();
            ThreadGroup group = new ThreadGroup("own") {
                @Override
                public void uncaughtException(Thread t, Throwable e) {
                    assertThat(e).hasMessage("disk is full");
                }
            };
            new Thread(group, UncaughtTest::fail).start();
            Thread.ofVirtual().uncaughtExceptionHandler((_, _) -> {}).start(UncaughtTest::fail);
            Thread.sleep(100);
        });
    }

    @Test
    void whatAFutureKeepsIsNone() {
        Runs.passing(3, _ -> {
            Executors.newSingleThreadExecutor().submit(UncaughtTest::fail);
            Executors.newScheduledThreadPool(1).schedule(UncaughtTest::fail, 1, TimeUnit.MILLISECONDS);
            CompletableFuture.runAsync(UncaughtTest::fail);
            Thread.sleep(100);
        });
    }

    @Test
    void killExitAndTheEndOfTheRunAreNone() {
        List<Throwable> handled = new ArrayList<>();
        Runs.passing(3, sim -> {
            Node killed = sim.node("killed").main(() -> {
                Thread.setDefaultUncaughtExceptionHandler((_, e) -> handled.add(e));
                Thread.startVirtualThread(() -> sleep(5000));
                sleep(5000);
            }).start();
            sim.node("exits").main(() -> System.exit(1)).start();
            Thread.sleep(100);
            killed.kill();
            Thread.startVirtualThread(() -> sleep(5000));
            new Thread(() -> sleep(5000)).start();
            Thread.sleep(100);
        });
        assertThat(handled).isEmpty();
    }

    private static void sleep(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void whatTheTestAllowsIsCounted() {
        RunResult run = Runs.passing(3, sim -> {
            sim.allowUncaught(RuntimeException.class);
            sim.node("server").main(UncaughtTest::fail).start();
            Thread.sleep(100);
        });
        assertThat(run.counters()).containsEntry("allowed uncaught IllegalStateException", 1L);
    }

    @Test
    void whatIsAllowedAllowsNothingElse() {
        assertFails("main", "server", sim -> {
            sim.allowUncaught(UncheckedIOException.class);
            sim.node("server").main(UncaughtTest::fail).start();
        });
    }
}
