package dev.detsim.tests.rewriting;

import dev.detsim.junit.Simulation;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/** Simulations for JVMs that are started in different ways. JUnit loads the nested classes before a simulation can attach the agent. */
final class Races {
    static final class Account {
        private int balance;

        synchronized int balance() {
            return balance;
        }

        synchronized void set(int value) {
            balance = value;
        }

        synchronized void deposit() {
            balance++;
        }
    }

    @Simulation(seeds = 100)
    void references() throws Exception {
        var counter = new AtomicInteger();
        IntSupplier read = counter::get;
        IntConsumer write = counter::set;
        twice(() -> write.accept(read.getAsInt() + 1));
        Ledger.check(counter.get(), "lost update of the counter");
    }

    @Simulation(seeds = 100)
    void monitor() throws Exception {
        var account = new Account();
        twice(() -> account.set(account.balance() + 1));
        Ledger.check(account.balance(), "lost update of the account");
    }

    @Simulation(seeds = 5)
    void correct() throws Exception {
        var account = new Account();
        var counter = new AtomicInteger();
        twice(account::deposit);
        twice(counter::incrementAndGet);
        int[] entries = {0};
        twice(() -> Ledger.locked(() -> entries[0]++));
        Ledger.check(account.balance(), "wrong balance");
    }

    private static void twice(Runnable task) throws InterruptedException {
        var other = new Thread(task);
        other.start();
        task.run();
        other.join();
    }
}
