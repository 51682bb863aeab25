package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** An answer cancels its time-out and takes the success of that for proof: a time-out that has begun is cancelled, too. */
final class TimerAgainstCancel {
    private static final int MILLIS = 10;
    private final AtomicInteger outcomes = new AtomicInteger();
    private final AtomicBoolean decided = new AtomicBoolean();

    static void wrong() throws Exception {
        var request = new TimerAgainstCancel();
        try (ScheduledExecutorService timer = Executors.newScheduledThreadPool(1)) {
            Future<?> timeout = timer.schedule(() -> request.outcomes.incrementAndGet(), MILLIS, TimeUnit.MILLISECONDS);
            Thread.sleep(MILLIS); // until the answer comes
            if (timeout.cancel(false)) {
                request.outcomes.incrementAndGet();
            }
        }
        Crew.check(request.outcomes.get() == 1, "the request is answered and has timed out");
    }

    static void right() throws Exception {
        var request = new TimerAgainstCancel();
        try (ScheduledExecutorService timer = Executors.newScheduledThreadPool(1)) {
            Future<?> timeout = timer.schedule(request::decide, MILLIS, TimeUnit.MILLISECONDS);
            Thread.sleep(MILLIS);
            request.decide();
            timeout.cancel(false);
        }
        Crew.check(request.outcomes.get() == 1, "the request is answered and has timed out");
    }

    private void decide() {
        if (decided.compareAndSet(false, true)) {
            outcomes.incrementAndGet();
        }
    }
}
