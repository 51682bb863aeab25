package dev.detsim.tests.bugs;

import java.util.List;
import java.util.stream.Stream;

/** Threads that a program starts and waits for. */
public final class Crew {
    private Crew() {
    }

    /** Runs each part in a thread of its own, and returns when all have ended. */
    public static void run(Program... parts) throws InterruptedException {
        List<Thread> threads = Stream.of(parts).map(part -> new Thread(part.task())).toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    /** The same, with the first part in so many threads. */
    public static void run(int copies, Program first, Program... others) throws InterruptedException {
        run(Stream.concat(Stream.generate(() -> first).limit(copies), Stream.of(others)).toArray(Program[]::new));
    }

    /** Fails the thread that calls it unless the condition holds. */
    public static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
