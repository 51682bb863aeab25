package dev.detsim.programs;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionTimeoutException;

/** Awaitility waits for what a thread does, and gives up on what nobody does. */
public final class AwaitilityProgram implements Program {
    @Override
    public String run(long seed) throws Exception {
        AtomicLong paid = new AtomicLong();
        Thread payer = new Thread(() -> paid.set(seed));
        payer.start();
        await("payment").pollInterval(Duration.ofMillis(1)).until(paid::get, amount -> amount == seed);
        payer.join();
        return paid.get() + " " + timeout();
    }

    private static String timeout() {
        try {
            await("delivery").pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMillis(20))
                    .until(new Delivered());
            return "delivered";
        } catch (ConditionTimeoutException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** Never. */
    private static final class Delivered implements Callable<Boolean> {
        @Override
        public Boolean call() {
            return false;
        }
    }
}
