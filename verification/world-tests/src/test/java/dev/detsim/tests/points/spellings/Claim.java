package dev.detsim.tests.points.spellings;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** Something that a thread may take if it is free. Only the spelling of {@code take} can put a scheduling point between the two. */
record Claim(Check isFree, Action take, Check takeIfFree) {
    interface Check {
        boolean holds() throws Throwable;
    }

    interface Action {
        void run() throws Throwable;
    }

    /** Creates a claim in a world. */
    interface Factory {
        Claim create() throws Throwable;
    }

    /** A claim without an atomic operation of its own: a lock makes it atomic. */
    Claim(Check isFree, Action take) {
        this(isFree, take, () -> {
            synchronized (take) {
                return checkThenAct(isFree, take);
            }
        });
    }

    private static boolean checkThenAct(Check isFree, Action take) throws Throwable {
        if (!isFree.holds()) {
            return false;
        }
        take.run();
        return true;
    }

    /** Lets two threads try to take it, and returns how many succeed. */
    int winners(boolean atomically) throws InterruptedException {
        AtomicInteger winners = new AtomicInteger();
        Action attempt = () -> {
            if (atomically ? takeIfFree.holds() : checkThenAct(isFree, take)) {
                winners.incrementAndGet();
            }
        };
        Thread one = start(attempt);
        Thread other = start(attempt);
        one.join();
        other.join();
        return winners.get();
    }

    /** Spins until another thread takes it after a delay. */
    void spinUntilTaken(Duration delay) throws Throwable {
        Thread taker = start(() -> {
            Thread.sleep(delay);
            take.run();
        });
        while (isFree.holds()) {
            // The call is the loop's only scheduling point.
        }
        taker.join();
    }

    private static Thread start(Action action) {
        return Thread.ofPlatform().start(() -> {
            try {
                action.run();
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
