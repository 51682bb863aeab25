package dev.detsim.tests.races;

import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The ways in which the {@link RaceOracle} runs two tasks. None of them promises an order between the two. */
final class TaskRunners {
    /** Long enough for the first task to end, and too short for its worker to retire. */
    private static final long PAUSE_MILLIS = 20_000;

    private TaskRunners() {
    }

    /** Runs two tasks, and waits for both. */
    interface Way {
        void run(Runnable one, Runnable other) throws Exception;
    }

    record Runner(String name, Way way) {
    }

    static List<Runner> all() {
        return Stream.of(threads(), pools("fixed pool", () -> Executors.newFixedThreadPool(2)),
                pools("cached pool", Executors::newCachedThreadPool),
                pools("scheduled pool", () -> Executors.newScheduledThreadPool(2)),
                pools("work-stealing pool", () -> Executors.newWorkStealingPool(3)),
                pools("virtual thread executor", Executors::newVirtualThreadPerTaskExecutor), futures(), timers())
                .flatMap(runners -> runners).toList();
    }

    private static Stream<Runner> threads() {
        return Stream.of(new Runner("threads", Runs::both), new Runner("virtual threads", (one, other) -> {
            for (var thread : List.of(Thread.startVirtualThread(one), Thread.startVirtualThread(other))) {
                thread.join();
            }
        }), new Runner("parallel stream", (one, other) -> List.of(one, other).parallelStream().forEach(Runnable::run)),
                new Runner("fork and join",
                        (one, other) -> ForkJoinTask.invokeAll(ForkJoinTask.adapt(one), ForkJoinTask.adapt(other))),
                new Runner("two single-thread executors", (one, other) -> {
                    try (var first = Executors.newSingleThreadExecutor();
                            var second = Executors.newSingleThreadExecutor()) {
                        first.execute(one);
                        second.execute(other);
                    }
                }), new Runner("completion service", (one, other) -> {
                    try (var pool = Executors.newFixedThreadPool(2)) {
                        var service = new ExecutorCompletionService<Object>(pool);
                        var _ = service.submit(Executors.callable(one));
                        var _ = service.submit(Executors.callable(other));
                        service.take().get();
                        service.take().get();
                    }
                }));
    }

    private static Stream<Runner> pools(String name, Supplier<ExecutorService> create) {
        return Stream.of(new Runner(name + ", invokeAll", (one, other) -> {
            try (var pool = create.get()) {
                pool.invokeAll(List.<Callable<Object>>of(Executors.callable(one), Executors.callable(other)));
            }
        }), new Runner(name + ", after a pause", (one, other) -> {
            try (var pool = create.get()) {
                pool.execute(one);
                Thread.sleep(PAUSE_MILLIS);
                pool.execute(other);
            }
        }), new Runner(name + ", after shutdown", (one, other) -> {
            try (var pool = create.get()) {
                pool.execute(one);
                Thread.sleep(PAUSE_MILLIS);
                pool.shutdown();
                other.run();
            }
        }));
    }

    private static Stream<Runner> futures() {
        return Stream.of(new Runner("runAsync", (one, other) -> List
                .of(CompletableFuture.runAsync(one), CompletableFuture.runAsync(other))
                .forEach(CompletableFuture::join)),
                new Runner("two dependent stages", (one, other) -> {
                    var start = new CompletableFuture<String>();
                    var both = CompletableFuture.allOf(start.thenRunAsync(one), start.thenRunAsync(other));
                    start.complete("now");
                    both.join();
                }),
                new Runner("delayed executor", (one, other) -> CompletableFuture.allOf(CompletableFuture.runAsync(one),
                        CompletableFuture.runAsync(other, CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS)))
                        .join()),
                new Runner("task and its submitter", (one, other) -> {
                    var future = CompletableFuture.runAsync(one);
                    other.run();
                    future.join();
                }));
    }

    private static Stream<Runner> timers() {
        return Stream.of(new Runner("two timers", (one, other) -> {
            var done = new CountDownLatch(2);
            new Timer(true).schedule(timerTask(one, done), 1);
            new Timer(true).schedule(timerTask(other, done), PAUSE_MILLIS);
            done.await();
        }), new Runner("timer and its user", (one, other) -> {
            var done = new CountDownLatch(2);
            var timer = new Timer(true);
            timer.schedule(timerTask(one, done), 1);
            Thread.sleep(PAUSE_MILLIS);
            timer.schedule(timerTask(Thread::yield, done), 1);
            other.run();
            done.await();
        }), new Runner("two scheduled tasks", (one, other) -> {
            try (var pool = Executors.newScheduledThreadPool(2)) {
                var _ = pool.schedule(one, 1, TimeUnit.SECONDS);
                var _ = pool.schedule(other, 2, TimeUnit.SECONDS);
            }
        }));
    }

    static TimerTask timerTask(Runnable work, CountDownLatch done) {
        return new TimerTask() {
            @Override
            public void run() {
                work.run();
                done.countDown();
            }
        };
    }
}
