package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;

/** An account whose auditor expects the wrong sum: it is noticed only if deposit and withdrawal both come before the audit. */
final class Account implements Program {
    private static final int DEPOSIT = 2;
    private static final int WITHDRAWAL = 4;
    private int balance = 1;
    private boolean deposited;
    private boolean withdrawn;

    @Override
    public void run() throws Exception {
        Crew.run(this::deposit, this::withdraw, this::audit);
    }

    private synchronized void deposit() {
        balance += DEPOSIT;
        deposited = true;
    }

    private synchronized void withdraw() {
        balance -= WITHDRAWAL;
        withdrawn = true;
    }

    private synchronized void audit() {
        if (deposited && withdrawn) {
            Crew.check(balance == 1 - DEPOSIT - WITHDRAWAL, "balance " + balance);
        }
    }
}
