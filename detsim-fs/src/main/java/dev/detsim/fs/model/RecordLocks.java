package dev.detsim.fs.model;

import java.util.ArrayList;
import java.util.List;

/** The POSIX record locks on one file (fcntl(2)): they belong to processes, and a process never conflicts with itself. */
public final class RecordLocks {
    private final List<RecordLock> held = new ArrayList<>();

    /** Bytes from {@code start} to {@code end - 1} of a file, locked by {@code process}. */
    private record RecordLock(Object process, long start, long end, boolean shared) {
        boolean overlaps(long from, long to) {
            return start < to && from < end;
        }
    }

    /** Takes a lock; false if another process's is in the way. What the process holds in the range is replaced. */
    public boolean acquire(Object process, long start, long length, boolean shared) {
        long end = end(start, length);
        for (RecordLock lock : held) {
            if (lock.process != process && lock.overlaps(start, end) && !(shared && lock.shared)) {
                return false;
            }
        }
        release(process, start, length);
        held.add(new RecordLock(process, start, end, shared));
        return true;
    }

    /** Returns the other processes whose locks keep this one from being taken. */
    public List<Object> blockers(Object process, long start, long length, boolean shared) {
        return held.stream().filter(lock -> lock.process != process && lock.overlaps(start, end(start, length))
                && !(shared && lock.shared)).map(RecordLock::process).toList();
    }

    /** Gives back what the process holds in the range; parts outside of it stay locked. */
    public void release(Object process, long start, long length) {
        long end = end(start, length);
        for (int i = held.size() - 1; i >= 0; i--) {
            RecordLock lock = held.get(i);
            if (lock.process == process && lock.overlaps(start, end)) {
                held.remove(i);
                keepOutside(i, lock, start, end);
            }
        }
    }

    /** Inserts the parts of a lock that lie outside the range, at the lock's former index. */
    private void keepOutside(int index, RecordLock lock, long start, long end) {
        if (lock.end > end) {
            held.add(index, new RecordLock(lock.process, end, lock.end, lock.shared));
        }
        if (lock.start < start) {
            held.add(index, new RecordLock(lock.process, lock.start, start, lock.shared));
        }
    }

    /** Gives back all that the process holds; whether it held any. */
    public boolean releaseAll(Object process) {
        return held.removeIf(lock -> lock.process == process);
    }

    private static long end(long start, long length) {
        return start + length < 0 ? Long.MAX_VALUE : start + length;
    }
}
