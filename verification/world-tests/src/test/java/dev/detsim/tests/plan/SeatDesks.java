package dev.detsim.tests.plan;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** A check-then-act race, and the same class after several edits. {@link PlanSearchTest} runs one's plan on the others. */
final class SeatDesks {
    private SeatDesks() {
    }

    /** Two threads book the last seat, 2 ms apart. */
    abstract static class Desk {
        final AtomicInteger seats = new AtomicInteger(1);
        final AtomicInteger calls = new AtomicInteger();

        abstract void serve();

        long gap() {
            return 2_000_000;
        }

        void check() {
            if (seats.get() < 0) {
                throw new AssertionError(complaint());
            }
        }

        String complaint() {
            return "overbooked after " + calls.get() + " calls";
        }

        final void sell() throws InterruptedException {
            Thread other = new Thread(() -> {
                LockSupport.parkNanos(gap());
                serve();
            });
            other.start();
            serve();
            other.join();
            check();
        }
    }

    static class Original extends Desk {
        @Override
        void serve() {
            book();
        }

        void book() {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        }
    }

    /** The operation that the plan names now comes earlier too. */
    static class AddedLine extends Original {
        @Override
        void book() {
            calls.decrementAndGet();
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        }
    }

    static class OtherOperation extends Original {
        @Override
        void book() {
            if (seats.get() > 0) {
                seats.addAndGet(-1);
            }
        }
    }

    static class Renamed extends Desk {
        @Override
        void serve() {
            reserve();
        }

        void reserve() {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        }
    }

    static class Extracted extends Original {
        @Override
        void book() {
            calls.incrementAndGet();
            takeIfFree();
        }

        private void takeIfFree() {
            if (seats.get() > 0) {
                seats.getAndDecrement();
            }
        }
    }

    static class Slower extends Original {
        @Override
        long gap() {
            return 30_000_000;
        }

        @Override
        void book() {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        }
    }

    static class Fixed extends Original {
        @Override
        void book() {
            seats.compareAndSet(1, 0);
        }
    }

    static class FixedAndRenamed extends Desk {
        @Override
        void serve() {
            seats.compareAndSet(1, 0);
        }
    }

    /** The first bug is fixed, but calls are counted without a lock. */
    static class OtherBug extends Original {
        @Override
        void book() {
            seats.compareAndSet(1, 0);
            calls.set(calls.get() + 1);
        }

        @Override
        void check() {
            super.check();
            if (calls.get() != 2) {
                throw new IllegalStateException("a call was not counted");
            }
        }
    }

    static class Reworded extends Original {
        @Override
        void book() {
            if (seats.get() > 0) {
                seats.addAndGet(-1);
            }
        }

        @Override
        String complaint() {
            return "a seat was sold twice";
        }
    }
}
