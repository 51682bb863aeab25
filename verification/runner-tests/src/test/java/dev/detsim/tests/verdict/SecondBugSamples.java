package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.SetWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.MultipleFailuresError;

/** Simulations with a known failure, and with a second one once they are {@linkplain Triggers#isEdited edited}. Kept entries depend on their code. */
class SecondBugSamples {
    private static boolean isNew(Sim sim) {
        return Triggers.isEdited() && sim.seed() == 1;
    }

    /** The periodic task turns each hang into an exceeded time limit. In some seeds, it is running at that limit. */
    private static void serve(Sim sim, Node.Main newBug) throws InterruptedException {
        sim.node("server").main(() -> {
            var _ = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(
                    () -> LockSupport.parkNanos(15_000_000_000L),
                    sim.seed() * 10, 30, TimeUnit.SECONDS);
            if (isNew(sim)) {
                newBug.run();
            }
            new CountDownLatch(1).await();
        }).start();
        new Semaphore(0).acquire();
    }

    @Simulation(seeds = 2)
    void blocks(Sim sim) throws Exception {
        serve(sim, () -> new LinkedBlockingQueue<>().take());
    }

    @Simulation(seeds = 2)
    void polls(Sim sim) throws Exception {
        serve(sim, SecondBugSamples::retryForever);
    }

    private static void retryForever() throws InterruptedException {
        while (true) {
            Thread.sleep(7_000);
        }
    }

    @Simulation(seeds = 2)
    void deadlocksInAHelper(Sim sim) throws Exception {
        if (isNew(sim)) {
            awaitReply();
        }
        awaitReply();
    }

    @Simulation(seeds = 2)
    void waitsForALeakedLock(Sim sim) throws Exception {
        var lock = new ReentrantLock();
        Executors.newSingleThreadExecutor().submit(lock::lock).get();
        sim.node("server").main(() -> {
            if (isNew(sim)) {
                lock.lockInterruptibly();
            }
            lock.lockInterruptibly();
        }).start();
        awaitReply();
    }

    private static void awaitReply() throws InterruptedException {
        await(new CountDownLatch(1));
    }

    private static void await(CountDownLatch latch) throws InterruptedException {
        latch.await();
    }

    private static void collect(Sim sim) {
        var failures = new ArrayList<Throwable>();
        failures.add(new AssertionError("the count is wrong"));
        if (isNew(sim)) {
            failures.add(new AssertionError("the count is wrong"));
        }
        throw new MultipleFailuresError(null, failures);
    }

    @Simulation(seeds = 2)
    void collects(Sim sim) {
        collect(sim);
    }

    @Simulation(seeds = 2)
    void collectsInATask(Sim sim) {
        CompletableFuture.runAsync(() -> collect(sim)).join();
    }

    @Simulation(seeds = 2)
    void collectsInAssertAll(Sim sim) {
        assertAll(() -> collect(sim));
    }

    @Simulation(seeds = 2)
    void satisfiesAll(Sim sim) {
        assertThat(sim.seed()).satisfies(seed -> assertThat(seed).isNegative(), _ -> {
            assertThat(isNew(sim) ? 1 : 0).isZero();
        });
    }

    @Simulation(seeds = 2)
    void assertsAll(Sim sim) {
        Executable known = () -> assertEquals(-1, sim.seed());
        assertAll(known, () -> assertEquals(0, isNew(sim) ? 1 : 0));
    }

    @Simulation(seeds = 2)
    void assertsWithinATimeout(Sim sim) {
        assertTimeout(Duration.ofMinutes(1), () -> {
            assertFalse(isNew(sim));
            assertFalse(sim.seed() >= 0);
        });
    }

    /** Imitates TestNG's {@code SoftAssert}, whose exception has only the messages of the failed assertions. */
    @Simulation(seeds = 2)
    @SuppressWarnings("DuplicateBranches") // Only their lines tell the two assertions apart.
    void listsLikeTestNg(Sim sim) {
        String failure = "expected [true] but found [false]";
        if (isNew(sim)) {
            ofSoftAssert(failure);
        } else {
            ofSoftAssert(failure);
        }
        throw ofSoftAssert("The following asserts failed:\n\t" + failure);
    }

    private static AssertionError ofSoftAssert(String message) {
        var error = new AssertionError(message);
        var frames = error.getStackTrace();
        frames[0] = new StackTraceElement("org.testng.asserts.SoftAssert", "doAssert", "SoftAssert.java", 1);
        error.setStackTrace(frames);
        return error;
    }

    @Simulation(seeds = 2)
    void listsWithNumbers(Sim sim) {
        throw new AssertionError("The following 2 assertions failed:\n1) too few orders\n2) "
                + (isNew(sim) ? "not paid" : "too few items"));
    }

    /** Stores the first element twice, and shows only the elements that are visible. */
    private static void duplicates(Sim sim, LongPredicate isVisible, LongPredicate isAccepted) throws Exception {
        var stored = new CopyOnWriteArrayList<Long>();
        new SetWorkload(_ -> new SetWorkload.Client() {
            @Override
            public void add(long element) {
                if (!isAccepted.test(element)) {
                    throw new IllegalStateException("read-only");
                }
                stored.addAll(stored.isEmpty() ? List.of(element, element) : List.of(element));
            }

            @Override
            public List<Long> read() {
                return stored.stream().filter(element -> element.equals(stored.getFirst()) || isVisible.test(element))
                        .toList();
            }
        }).operations(8).recovery(Duration.ofSeconds(10)).run(sim);
    }

    /** In the second seed, the elements appear late, which is no loss. */
    @Simulation(seeds = 2)
    void losesToo(Sim sim) throws Exception {
        duplicates(sim, _ -> !isNew(sim) && (sim.seed() == 0 || sim.now().toSeconds() > 12), _ -> true);
    }

    @Simulation(seeds = 2)
    void stallsToo(Sim sim) throws Exception {
        duplicates(sim, _ -> true, _ -> !isNew(sim) || sim.now().toSeconds() < 9);
    }

    @Simulation(seeds = 4)
    void getsAnotherValue(Sim sim) {
        assumeTrue(sim.seed() != 2);
        assertEquals(200, sim.seed() == 0 ? 503 : isNew(sim) ? 401 : 200);
    }

    @Simulation(seeds = 2)
    void getsAnotherValueInACause(Sim sim) {
        throw new IllegalStateException("no reply",
                new AssertionError("expected: 200\n but was: " + (isNew(sim) ? 401 : 503)));
    }
}
