package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;

/** A transfer locks the account that pays, then the one that is paid: two transfers in opposite directions wait for each other. */
final class LockOrderOfMonitors {
    private final int number;
    private int balance;

    private LockOrderOfMonitors(int number) {
        this.number = number;
    }

    static void wrong() throws Exception {
        var a = new LockOrderOfMonitors(1);
        var b = new LockOrderOfMonitors(2);
        Crew.run(() -> a.transfer(b, a, b), () -> b.transfer(a, b, a));
    }

    static void right() throws Exception {
        var a = new LockOrderOfMonitors(1);
        var b = new LockOrderOfMonitors(2);
        Crew.run(() -> a.transferInOrder(b), () -> b.transferInOrder(a));
    }

    private void transferInOrder(LockOrderOfMonitors to) {
        boolean first = number < to.number;
        transfer(to, first ? this : to, first ? to : this);
    }

    private void transfer(LockOrderOfMonitors to, LockOrderOfMonitors outer, LockOrderOfMonitors inner) {
        synchronized (outer) {
            synchronized (inner) {
                balance--;
                to.balance++;
            }
        }
    }
}
