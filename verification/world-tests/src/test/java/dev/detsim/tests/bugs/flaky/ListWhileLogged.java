package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/** Looks through the events that a logger has kept, while another thread still logs. */
final class ListWhileLogged {
    private final List<AtomicReference<String>> events;
    private final CountDownLatch begun = new CountDownLatch(1);

    private ListWhileLogged(List<AtomicReference<String>> events) {
        this.events = events;
    }

    static void flaky() throws Exception {
        new ListWhileLogged(Collections.synchronizedList(new ArrayList<>())).run();
    }

    static void steady() throws Exception {
        new ListWhileLogged(new CopyOnWriteArrayList<>()).run();
    }

    private void run() throws InterruptedException {
        try (var pool = Executors.newSingleThreadExecutor()) {
            pool.submit(this::work);
            begun.await();
            boolean found = false;
            for (var event : events) {
                found |= event.get().equals("started");
            }
            assertTrue(found);
        }
    }

    private void work() {
        events.add(new AtomicReference<>("started"));
        begun.countDown();
        events.add(new AtomicReference<>("done"));
    }
}
