package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Plain JUnit tests that each pass alone. A saved plan depends on this code; see {@link Workers}. */
final class SharedState {
    private static final AtomicInteger USERS = new AtomicInteger();

    @Test
    void addsAUser() {
        check(USERS.incrementAndGet() > 0, "the user was not added");
    }

    @Test
    void startsEmpty() {
        check(USERS.get() == 0, "an earlier test has left a user");
    }
}
