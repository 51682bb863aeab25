package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.ArrayDeque;
import java.util.Queue;

/** Who was woken looks no second time whether there is something: somebody else may have taken it. */
final class IfForWhile {
    private final Queue<String> jobs = new ArrayDeque<>();

    static void wrong() throws Exception {
        var queue = new IfForWhile();
        Crew.run(queue::takeUnchecked, queue::takeUnchecked, queue::putTwo);
    }

    static void right() throws Exception {
        var queue = new IfForWhile();
        Crew.run(queue::take, queue::take, queue::putTwo);
    }

    private synchronized void takeUnchecked() throws InterruptedException {
        if (jobs.isEmpty()) {
            wait();
        }
        jobs.remove();
    }

    private synchronized void take() throws InterruptedException {
        while (jobs.isEmpty()) {
            wait();
        }
        jobs.remove();
    }

    private void putTwo() {
        put("one");
        put("two");
    }

    private synchronized void put(String job) {
        jobs.add(job);
        notifyAll();
    }
}
