package dev.detsim.tests.debug;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/** Runs worlds in which two tellers pay into one account, while a debugger may stop them. */
final class Debuggee {
    /** Worlds that run one after the other, and those that then run side by side. */
    static final List<Long> SEEDS = List.of(2L, 1L);
    static final List<Long> PARALLEL_SEEDS = List.of(3L, 4L, 5L);
    static final Duration WATCHDOG = Duration.ofSeconds(1);
    /** Set by a debugger that was attached to worlds that run until then. */
    private volatile boolean enough;
    private int balance;

    /** Prints the hash of each world; with an argument, runs worlds until the debugger has had enough. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length > 0) {
            Debuggee account = new Debuggee();
            LongStream.iterate(0, seed -> !account.enough, seed -> seed + 1).forEach(account::open);
            return;
        }
        SEEDS.forEach(seed -> System.out.println(run(seed)));
        List<Thread> parallel = PARALLEL_SEEDS.stream()
                .map(seed -> Thread.ofPlatform().start(() -> System.out.println(run(seed)))).toList();
        for (Thread t : parallel) {
            t.join();
        }
    }

    /** Seed, time and hash of a world. */
    static String run(long seed) {
        return new Debuggee().open(seed);
    }

    private String open(long seed) {
        RunResult result = Simulator.seed(seed).watchdog(WATCHDOG).run(sim -> serve());
        return "%d: %d ns, hash %x".formatted(seed, result.nanos(), result.hash());
    }

    private void serve() throws InterruptedException {
        Thread first = new Thread(() -> pay(5), "first teller");
        Thread second = new Thread(() -> pay(5));
        first.start();
        second.start();
        second.setName("second teller");
        first.join();
        second.join();
    }

    /** The line of each statement is a stop of the debugger. */
    private void pay(int amount) {
        int before = balance();
        balance = before + amount;
        count();
        finish();
    }

    private int balance() {
        return balance;
    }

    /** Blocks twice: on the other teller, and in time. */
    private synchronized void count() {
        try {
            Thread.sleep(60_000);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void finish() {
    }
}
