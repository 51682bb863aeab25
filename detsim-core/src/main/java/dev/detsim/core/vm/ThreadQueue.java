package dev.detsim.core.vm;

import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.time.Clock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Threads that wait for a device. They park as any virtual thread does, so that kill and reports need to know nothing of it. */
public final class ThreadQueue implements WaitQueue {
    private final Threads threads;
    private final Clock clock;
    private final Supplier<Reason> reason;
    private final int pins;
    private @Nullable SimThread first;
    private @Nullable SimThread last;

    /** Nobody waits. Virtual threads that do are pinned to their carriers if {@code pins}. */
    public ThreadQueue(Threads threads, Clock clock, Supplier<Reason> reason, boolean pins) {
        this.threads = threads;
        this.clock = clock;
        this.reason = reason;
        this.pins = pins ? 1 : 0;
    }

    /** What its threads wait for. */
    Reason reason() {
        return reason.get();
    }

    @Override
    public boolean await(long nanos, boolean interruptible) {
        SimThread t = threads.running();
        long deadline = nanos == Long.MAX_VALUE ? Long.MAX_VALUE : clock.now() + nanos;
        add(t);
        t.awaitsDevice = true;
        t.pins += pins;
        try {
            // This loop has no method of its own: the processor mispredicts the return from each frame after a thread switch.
            while (mustPark(t, deadline, interruptible)) {
                if (deadline == Long.MAX_VALUE) {
                    LockSupport.park(this);
                } else {
                    LockSupport.parkNanos(this, deadline - clock.now());
                }
            }
        } finally {
            t.pins -= pins;
            t.awaitsDevice = false;
            if (t.queue == this) {
                remove(t);
            }
        }
        return clock.now() < deadline;
    }

    private boolean mustPark(SimThread t, long deadline, boolean interruptible) {
        if (t.queue == this && clock.now() < deadline && !(interruptible && t.vehicle().isInterrupted())) {
            if (!interruptible) {
                t.maskedInterrupt |= Thread.interrupted();
            }
            return true;
        }
        if (t.maskedInterrupt) {
            t.maskedInterrupt = false;
            t.vehicle().interrupt();
        }
        return false;
    }

    @Override
    public void signalAll() {
        for (SimThread t = first; t != null; t = first) {
            remove(t);
            DetsimVirtualThreads.get().unpark(t);
        }
    }

    private void add(SimThread t) {
        t.queue = this;
        if (last == null) {
            first = t;
        } else {
            last.nextInQueue = t;
        }
        last = t;
    }

    private void remove(SimThread t) {
        SimThread previous = null;
        for (SimThread other = first; other != t; other = other.nextInQueue) {
            previous = other;
        }
        if (previous == null) {
            first = t.nextInQueue;
        } else {
            previous.nextInQueue = t.nextInQueue;
        }
        last = last == t ? previous : last;
        t.nextInQueue = null;
        t.queue = null;
    }
}
