package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.assertOnlyRacyIsReported;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.races.Pairs.Box;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RecursiveTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The order that pools do promise. Each correct program has a counterpart that relies on more. */
class OrderOfTasks {
    private static final String BOX = "Box.value";
    private static final long PAUSE_MILLIS = 20_000;

    private static void runInTurn(ExecutorService pool, Runnable task) throws InterruptedException {
        try (pool) {
            for (int i = 0; i < 3; i++) {
                pool.execute(task);
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    @Test
    @SuppressWarnings("ErroneousThreadPoolConstructorChecker") // That this pool never grows is the subject.
    void aPoolWithOneThreadRunsItsTasksInOrder() {
        List.<Supplier<ExecutorService>>of(Executors::newSingleThreadExecutor,
                () -> Executors.newScheduledThreadPool(1),
                () -> new ForkJoinPool(1),
                () -> new ThreadPoolExecutor(0, 4, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>()))
                .forEach(serial -> assertOnlyRacyIsReported(BOX,
                        racy -> runInTurn(racy ? Executors.newCachedThreadPool() : serial.get(), new Box()::add)));
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            var done = new CountDownLatch(2);
            var timer = new Timer(true);
            timer.schedule(TaskRunners.timerTask(box::add, done), 1);
            (racy ? new Timer(true) : timer).schedule(TaskRunners.timerTask(box::add, done), PAUSE_MILLIS);
            done.await();
        });
    }

    @Test
    void theReportTellsTwoTasksOfOneThreadApart() {
        assertThat(Runs.races(_ -> runInTurn(Executors.newCachedThreadPool(), new Box()::add))).singleElement()
                .extracting(race -> race.first().thread(), race -> race.second().thread())
                .containsExactly("test/pool-1-thread-1 (task 1)", "test/pool-1-thread-1 (task 2)");
    }

    @Test
    void theRunsOfAPeriodicTaskAreInOrder() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            var pool = Executors.newScheduledThreadPool(3);
            var _ = pool.scheduleAtFixedRate(box::add, 0, 1, TimeUnit.SECONDS);
            var _ = pool.scheduleWithFixedDelay((racy ? box : new Box())::add, 0, 1, TimeUnit.SECONDS);
            Thread.sleep(PAUSE_MILLIS);
            pool.close();
            box.add();
        });
    }

    @Test
    void aThreadKeepsItsOwnStateFromTaskToTask() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var shared = new Box();
            var byThread = new ConcurrentHashMap<Thread, Box>();
            runInTurn(Executors.newCachedThreadPool(),
                    () -> (racy ? shared : byThread.computeIfAbsent(Thread.currentThread(), _ -> new Box())).add());
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var shared = new Box();
            var local = ThreadLocal.withInitial(Box::new);
            IntStream.range(0, 50).parallel().forEach(_ -> (racy ? shared : local.get()).add());
            local.get().add();
        });
    }

    @Test
    void aProgramCanWaitForAWholePool() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            var pool = new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
            pool.execute(box::add);
            Thread.sleep(PAUSE_MILLIS);
            Pairs.await(() -> racy || pool.getCompletedTaskCount() == 1);
            box.add();
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            ForkJoinPool.commonPool().execute(box::add);
            Thread.sleep(PAUSE_MILLIS);
            assertThat(racy || ForkJoinPool.commonPool().awaitQuiescence(1, TimeUnit.HOURS)).isTrue();
            box.add();
        });
    }

    private static final class Counted implements Runnable {
        final Box box = new Box();

        @Override
        public void run() {
            Pairs.unchecked(() -> Thread.sleep(PAUSE_MILLIS)).run();
            box.add();
        }
    }

    @Test
    void theProgramsCodeInAPoolIsInOrderWithTheTask() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var queue = new LinkedBlockingQueue<Runnable>() {
                private static final long serialVersionUID = 1;

                @Override
                public boolean offer(Runnable task) {
                    ((Counted) task).box.add();
                    return super.offer(task);
                }
            };
            var task = new Counted();
            try (var pool = new ThreadPoolExecutor(2, 2, 0, TimeUnit.SECONDS, queue) {
                @Override
                protected void afterExecute(Runnable ended, Throwable thrown) {
                    ((Counted) ended).box.add();
                }
            }) {
                pool.prestartAllCoreThreads();
                pool.execute(task);
                (racy ? task.box : new Box()).add();
            }
            task.box.add();
        });
    }

    @Test
    void aTaskThatTheCallerRunsIsInOrderWithTheCaller() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            var gate = new CountDownLatch(1);
            try (var pool = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(1),
                    new ThreadPoolExecutor.CallerRunsPolicy())) {
                pool.execute(Pairs.unchecked(gate::await));
                pool.execute((racy ? box : new Box())::add);
                pool.execute(box::add);
                gate.countDown();
                box.add();
            }
        });
    }

    @Test
    void anUncaughtExceptionHandlerFollowsItsTask() {
        Runs.assertRight(_ -> {
            var box = new Box();
            var handled = new CountDownLatch(1);
            try (var pool = Executors.newFixedThreadPool(2, Thread.ofPlatform().uncaughtExceptionHandler((_, _) -> {
                box.add();
                handled.countDown();
            }).factory())) {
                pool.execute(() -> {
                    box.add();
                    throw new IllegalStateException("handled");
                });
                handled.await();
            }
            box.add();
        });
    }

    private static final class Sum extends RecursiveTask<List<Integer>> {
        private static final long serialVersionUID = 1;
        private final int count;

        Sum(int count) {
            this.count = count;
        }

        @Override
        protected List<Integer> compute() {
            if (count == 1) {
                return new ArrayList<>(List.of(1));
            }
            var left = new Sum(count / 2).fork();
            List<Integer> all = new Sum(count - count / 2).invoke();
            all.addAll(left.join());
            return all;
        }
    }

    /** More tasks than a vector clock has times for. */
    @Test
    void resultsOfManyTasksAreMerged() {
        for (int seed = 0; seed < 10; seed++) {
            assertThat(Runs.run(seed, _ -> {
                assertThat(new Sum(300).invoke()).hasSize(300);
                var groups = IntStream.range(0, 300).boxed().parallel().collect(Collectors.groupingBy(i -> i % 7));
                assertThat(groups).hasSize(7);
                var ordered = new ArrayList<Integer>();
                IntStream.range(0, 300).boxed().parallel().sorted().forEachOrdered(ordered::add);
                var chain = CompletableFuture.completedFuture(ordered);
                for (int i = 0; i < 100; i++) {
                    chain = chain.thenApplyAsync(list -> {
                        list.add(1);
                        return list;
                    }, CompletableFuture.delayedExecutor(i % 2, TimeUnit.MILLISECONDS));
                }
                assertThat(chain.join()).hasSize(400);
            }).races()).isEmpty();
        }
    }

    /** More threads than a vector clock has times for. */
    @Test
    void manyThreadsShareALock() {
        assertThat(Runs.races(_ -> {
            var box = new Box();
            try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
                for (int i = 0; i < 1_200; i++) {
                    pool.execute(() -> {
                        synchronized (box) {
                            box.add();
                        }
                    });
                }
            }
            box.add();
        })).isEmpty();
    }
}
