package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;

/** Two threads pay into an account: both read the balance before either has written the new one. */
final class LostUpdate {
    private int balance;

    static void wrong() throws Exception {
        var account = new LostUpdate();
        Crew.run(account::pay, account::pay);
        Crew.check(account.balance == 2, "a payment is lost");
    }

    static void right() throws Exception {
        var account = new LostUpdate();
        Crew.run(account::payAlone, account::payAlone);
        Crew.check(account.balance == 2, "a payment is lost");
    }

    private void pay() {
        balance++;
    }

    private synchronized void payAlone() {
        pay();
    }
}
