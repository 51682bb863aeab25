package dev.detsim.tests.values;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Threads that share fields, and print in the order in which a hash table has objects without a hash of their own. */
final class Together {
    private final AtomicInteger deposits = new AtomicInteger();
    private final List<Object> log = new ArrayList<>();
    private volatile int balance;
    private @Nullable Object owner;

    static void run() throws InterruptedException {
        var account = new Together();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            threads.add(new Thread(account::deposit));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        account.print();
    }

    /** Increments get lost, as they may. */
    @SuppressWarnings({"NonAtomicVolatileUpdate", "ThreadPriorityCheck"})
    private void deposit() {
        for (int i = 0; i < 5; i++) {
            var me = new Object[0];
            owner = me;
            balance++;
            deposits.incrementAndGet();
            synchronized (log) {
                log.add(me);
            }
            Thread.yield();
        }
    }

    private void print() {
        Set<Object> known = new HashSet<>(log);
        known.forEach(one -> System.out.print(log.indexOf(one) + " "));
        System.out.println(balance + " " + deposits + " " + (owner == log.getLast()));
    }
}
