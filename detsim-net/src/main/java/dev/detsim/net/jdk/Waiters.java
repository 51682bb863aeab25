package dev.detsim.net.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.net.model.Pollable;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Threads that wait for one thing of one socket. */
final class Waiters {
    /** A deadline that never comes. */
    static final long NEVER = Long.MAX_VALUE;
    private final DriverContext context;
    private final KernelTimers timers;
    private final Supplier<Reason> reason;
    private @Nullable WaitQueue queue;
    /** Whether the latest timeout is the shortest possible one. Connection pools use it to check that an idle connection is still open. */
    private boolean isProbe;

    /** Nobody waits; {@code reason} is for reports. */
    Waiters(DriverContext context, KernelTimers timers, Supplier<Reason> reason) {
        this.context = context;
        this.timers = timers;
        this.reason = reason;
    }

    /** The moment in {@code millis} milliseconds; never if that is 0. */
    long deadline(int millis) {
        isProbe = millis == 1;
        if (millis > 1) {
            context.calls().hasTimeout(millis * 1_000_000L);
        }
        return millis == 0 ? NEVER : timers.end(millis * 1_000_000L);
    }

    /**
     * Waits until woken or until {@code deadline}.
     *
     * @throws SocketTimeoutException with {@code timedOut} if the deadline has passed already
     * @throws InterruptedIOException if the caller is a virtual thread and is interrupted: a platform thread is not disturbed
     */
    void await(long deadline, String timedOut) throws InterruptedIOException {
        long remaining = remaining(deadline);
        if (remaining <= 0) {
            if (!isProbe) {
                context.timedOut(reason);
            }
            throw new SocketTimeoutException(timedOut);
        }
        if (awaitAny(deadline)) {
            throw new InterruptedIOException();
        }
    }

    /** Waits until woken, until {@code deadline}, or until a virtual thread is interrupted: whether that is so. */
    boolean awaitAny(long deadline) {
        boolean virtual = DetsimThreadHooks.currentThread().isVirtual();
        queue().await(remaining(deadline), virtual);
        return virtual && Thread.currentThread().isInterrupted();
    }

    /** Waits until woken or until {@code deadline}, whether interrupted or not. */
    void awaitQuietly(long deadline) {
        queue().await(remaining(deadline), false);
    }

    /** Nanoseconds until {@code deadline}. */
    long remaining(long deadline) {
        return deadline == NEVER ? Long.MAX_VALUE : deadline - context.now();
    }

    /** Wakes those of two kinds for whom something has become ready, as a {@link Pollable.Watcher} is told. */
    static void wake(int what, Waiters input, Waiters output) {
        if ((what & Pollable.READ) != 0) {
            input.wake();
        }
        if ((what & Pollable.WRITE) != 0) {
            output.wake();
        }
    }

    void wake() {
        if (queue != null) {
            queue.signalAll();
        }
    }

    private WaitQueue queue() {
        if (queue == null) {
            queue = context.newWaitQueue(reason);
        }
        return queue;
    }
}
