package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Workers take jobs as long as there are any; another may take the last one between the look and the take. */
final class LookThenTake {
    private final BlockingQueue<Integer> jobs = new LinkedBlockingQueue<>();

    static void wrong() throws Exception {
        var work = new LookThenTake();
        work.jobs.add(1);
        Crew.run(work::takeAll, work::takeAll);
    }

    static void right() throws Exception {
        var work = new LookThenTake();
        work.jobs.add(1);
        Crew.run(work::pollAll, work::pollAll);
    }

    private void takeAll() throws InterruptedException {
        while (!jobs.isEmpty()) {
            jobs.take();
        }
    }

    private void pollAll() {
        while (jobs.poll() != null) {
            // the next one
        }
    }
}
