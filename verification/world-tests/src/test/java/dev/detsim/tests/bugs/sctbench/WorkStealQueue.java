package dev.detsim.tests.bugs.sctbench;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** The owner takes tasks at the tail, a thief at the head: it looks whether there is one before it claims it. */
final class WorkStealQueue implements Program {
    private static final int TASKS = 4;
    private final AtomicInteger[] done =
            IntStream.range(0, TASKS).mapToObj(_ -> new AtomicInteger()).toArray(AtomicInteger[]::new);
    private final AtomicLong head = new AtomicLong();
    private final AtomicLong tail = new AtomicLong();

    @Override
    public void run() throws Exception {
        Crew.run(this::own, this::thieve);
        for (int i = 0; i < TASKS; i++) {
            Crew.check(done[i].get() == 1, "task " + i + " was done " + done[i] + " times");
        }
    }

    private void own() {
        for (int i = 0; i < TASKS; i++) {
            tail.set(tail.get() + 1);
        }
        for (int i = 0; i < TASKS; i++) {
            take();
        }
    }

    private void take() {
        long last = tail.get() - 1;
        tail.set(last);
        if (head.get() <= last) {
            done[(int) last].incrementAndGet();
        } else {
            tail.set(last + 1);
        }
    }

    private void thieve() {
        for (int i = 0; i < 2; i++) {
            long first = head.get();
            if (first < tail.get()) {
                head.set(first + 1);
                done[(int) first].incrementAndGet();
            }
        }
    }
}
