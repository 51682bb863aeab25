package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.locks.StampedLock;

/** A read lock is made a write lock, which fails while another reads: the answer that says so is taken for a stamp. */
final class FailedUpgrade {
    private final StampedLock lock = new StampedLock();
    private int value;

    static void wrong() throws Exception {
        var cache = new FailedUpgrade();
        Crew.run(cache::fillUnchecked, cache::fillUnchecked);
    }

    static void right() throws Exception {
        var cache = new FailedUpgrade();
        Crew.run(cache::fill, cache::fill);
    }

    private void fillUnchecked() {
        long stamp = lock.readLock();
        if (value == 0) {
            stamp = lock.tryConvertToWriteLock(stamp);
            value = 1;
        }
        lock.unlock(stamp);
    }

    private void fill() {
        long stamp = lock.readLock();
        while (value == 0) {
            long write = lock.tryConvertToWriteLock(stamp);
            if (write == 0) {
                lock.unlockRead(stamp);
                stamp = lock.writeLock();
            } else {
                stamp = write;
                value = 1;
            }
        }
        lock.unlock(stamp);
    }
}
