package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;

/** Mistakes that the order of threads alone brings about: no test by its name, {@link OrdinaryTestsTest} runs it. */
class Shelf {
    private final Object top = new Object();
    private final Object bottom = new Object();
    private final List<String> books = new ArrayList<>();
    private int count;

    @BeforeEach
    void begin() {
        count = 1;
    }

    /** Reads and writes in one line of code. */
    @Simulation(seeds = 100)
    void countsAll() throws Exception {
        var other = new Thread(this::add);
        other.start();
        add();
        other.join();
        assertThat(count).isEqualTo(3);
    }

    private void add() {
        count++;
    }

    /** Looks and then puts, at the third book only. */
    @Simulation(seeds = 300)
    void hasEachBookOnce() throws Exception {
        try (var pool = Executors.newFixedThreadPool(2)) {
            for (var done : pool.invokeAll(List.<Callable<Boolean>>of(this::fill, this::fill))) {
                done.get();
            }
        }
        assertThat(books).doesNotHaveDuplicates();
    }

    private boolean fill() {
        for (var book : List.of("a", "b", "c")) {
            put(book);
        }
        return true;
    }

    private void put(String book) {
        synchronized (books) {
            if (books.contains(book)) {
                return;
            }
        }
        synchronized (books) {
            books.add(book);
        }
    }

    @Simulation(seeds = 300)
    void movesBothWays() throws Exception {
        var down = new Thread(() -> move(top, bottom), "down");
        down.start();
        move(bottom, top);
        down.join();
    }

    private void move(Object from, Object to) {
        synchronized (from) {
            synchronized (to) {
                count++;
            }
        }
    }
}
