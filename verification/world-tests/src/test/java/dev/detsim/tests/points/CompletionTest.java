package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A thread can see the last write of a task while the task is not done yet, or its thread is not waiting yet. */
@Tag("slow")
class CompletionTest {
    private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

    /** Starts a task, and returns a test of whether it has ended or waits. */
    interface Start extends Function<Runnable, BooleanSupplier> {
    }

    static Stream<Named<Start>> starts() {
        return Stream.of(named("platform thread", task -> hasEnded(Thread.ofPlatform().start(task))),
                named("virtual thread", task -> hasEnded(Thread.ofVirtual().start(task))),
                named("start of a virtual thread", task -> {
                    var next = Thread.ofVirtual().unstarted(() -> {});
                    THREADS.execute(() -> {
                        task.run();
                        next.start();
                    });
                    return () -> next.getState() != Thread.State.NEW;
                }),
                named("FutureTask", task -> started(new FutureTask<>(task, 1))),
                named("failed FutureTask", task -> started(new FutureTask<>(failing(task), 1))),
                named("ForkJoinTask", task -> ForkJoinPool.commonPool().submit(task)::isDone),
                named("failed ForkJoinTask", task -> ForkJoinPool.commonPool().submit(failing(task))::isDone),
                named("runAsync", task -> CompletableFuture.runAsync(task, THREADS)::isDone),
                named("failed runAsync", task -> CompletableFuture.runAsync(failing(task), THREADS)::isDone),
                named("thenApply", task -> done().thenApplyAsync(_ -> run(task), THREADS)::isDone),
                named("thenCompose", task -> {
                    var next = done();
                    return done().thenComposeAsync(_ -> {
                        task.run();
                        return next;
                    }, THREADS)::isDone;
                }),
                named("whenComplete", task -> done().whenCompleteAsync((_, _) -> task.run(), THREADS)::isDone),
                named("failed whenComplete",
                        task -> done().whenCompleteAsync((_, _) -> failing(task).run(), THREADS)::isDone),
                named("thread pool", task -> {
                    var pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(1,
                            Thread.ofPlatform().daemon().factory());
                    pool.execute(task);
                    return () -> pool.getCompletedTaskCount() == 1;
                }),
                named("sleep", task -> waits(task, _ -> Thread.sleep(60_000))),
                named("TimeUnit.sleep", task -> waits(task, _ -> TimeUnit.MINUTES.sleep(1))),
                named("join", task -> waits(task, _ -> Thread.currentThread().join())),
                named("wait", task -> waits(task, Object::wait)));
    }

    @ParameterizedTest
    @MethodSource("starts")
    @SuppressWarnings("ThreadPriorityCheck") // The yield only lets the task run.
    void seedsReachBothOrders(Start start) {
        var seen = new TreeSet<Boolean>();
        for (int seed = 0; seed < 200; seed++) {
            assertThat(Worlds.run(RunOptions.of(RunPlan.of(seed)), _ -> {
                var isWritten = new AtomicBoolean();
                var isDone = start.apply(() -> isWritten.set(true));
                while (!isWritten.get()) {
                    Thread.yield();
                }
                seen.add(isDone.getAsBoolean());
            }).failure()).isEmpty();
        }
        assertThat(seen).containsExactly(false, true);
    }

    private interface Wait {
        void on(Object monitor) throws InterruptedException;
    }

    private static BooleanSupplier waits(Runnable task, Wait wait) {
        var thread = Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
            synchronized (task) {
                task.run();
                wait.on(task);
                return 1;
            }
        }));
        return () -> thread.getState() != Thread.State.RUNNABLE;
    }

    private static BooleanSupplier hasEnded(Thread thread) {
        return () -> !thread.isAlive();
    }

    private static BooleanSupplier started(FutureTask<?> task) {
        THREADS.execute(task);
        return task::isDone;
    }

    private static CompletableFuture<Integer> done() {
        return CompletableFuture.completedFuture(1);
    }

    private static int run(Runnable task) {
        task.run();
        return 1;
    }

    private static Runnable failing(Runnable task) {
        return () -> {
            task.run();
            throw new IllegalStateException();
        };
    }
}
