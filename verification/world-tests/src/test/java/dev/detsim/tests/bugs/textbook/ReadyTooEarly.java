package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.CountDownLatch;

/** A worker says that it is ready, and writes its result after that. */
final class ReadyTooEarly {
    private final CountDownLatch ready = new CountDownLatch(1);
    private volatile int result;

    static void wrong() throws Exception {
        var work = new ReadyTooEarly();
        Crew.run(work::read, () -> {
            work.ready.countDown();
            work.result = 42;
        });
    }

    static void right() throws Exception {
        var work = new ReadyTooEarly();
        Crew.run(work::read, () -> {
            work.result = 42;
            work.ready.countDown();
        });
    }

    private void read() throws InterruptedException {
        ready.await();
        Crew.check(result == 42, "there is no result yet");
    }
}
