package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;

/** The programs of {@link PositionsTest}. */
final class Desks {
    private Desks() {
    }

    /** Runs an action in two threads, and checks that only one of them took the last seat. */
    static void race(AtomicInteger seats, Runnable take) throws InterruptedException {
        var other = new Thread(take);
        other.start();
        take.run();
        other.join();
        assertThat(seats.get()).isZero();
    }

    /** A check-then-act race in a lambda. */
    static final class Original {
        private final AtomicInteger seats = new AtomicInteger(1);

        void sell() throws InterruptedException {
            race(seats, () -> {
                if (seats.get() > 0) {
                    seats.decrementAndGet();
                }
            });
        }
    }

    /** The same race after unrelated edits: a lambda and an overload before it, and new lines before and between its two steps. */
    static final class Edited {
        private final AtomicInteger seats = new AtomicInteger(1);
        private final AtomicInteger calls = new AtomicInteger();

        void sell(int count) {
            Runnable cancel = () -> calls.addAndGet(count + calls.get() + calls.decrementAndGet());
            cancel.run();
        }

        void sell() throws InterruptedException {
            sell(2);
            race(seats, () -> {
                calls.incrementAndGet();
                if (seats.get() > 0) {
                    calls.incrementAndGet();
                    seats.decrementAndGet();
                }
            });
        }
    }

    /** A method that one caller uses all the time, and another caller once. */
    static final class Busy {
        private final AtomicInteger count = new AtomicInteger();
        private volatile boolean isClosed;

        void work(int rounds) {
            for (int i = 0; i < rounds; i++) {
                tick();
            }
            isClosed = true;
            tick();
            assertThat(isClosed).isTrue();
        }

        private void tick() {
            count.incrementAndGet();
        }
    }

    /** Has a scheduling point of each kind. */
    static final class Everything {
        private static final AtomicInteger CREATED = new AtomicInteger(Base.FIRST.get());
        private final ReentrantLock lock = new ReentrantLock();
        private final List<Integer> list = new ArrayList<>();
        private int plain;

        synchronized void touch(int[] array, String[][] unused) {
            array[0] = array[1] + plain;
            plain = CREATED.get() + CREATED.get();
            IntSupplier reference = CREATED::get;
            list.addAll(List.of(reference.getAsInt(), unused.length));
            lock.lock();
            try {
                list.add(1);
            } finally {
                lock.unlock();
            }
        }
    }

    /** Is initialized inside another class's initializer. */
    static final class Base {
        static final AtomicInteger FIRST = new AtomicInteger();

        private Base() {
        }
    }
}
