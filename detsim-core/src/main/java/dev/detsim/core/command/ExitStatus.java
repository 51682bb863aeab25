package dev.detsim.core.command;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * The exit status of a helper program. Most programs end without filling a pipe, so one future serves both the readers of their output and
 * the callers of {@code waitFor}. A program that fills a pipe wakes its readers with that future, and ends with a second one.
 */
final class ExitStatus {
    private static final int BLOCKED = -1;

    private final CompletableFuture<Integer> first = new CompletableFuture<>();
    private final CompletableFuture<Integer> afterBlocking = new CompletableFuture<>();
    private final LongSupplier nanos;

    ExitStatus(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Sets the status, and returns false if the program has already ended. */
    boolean set(int status) {
        return first.complete(status) || (hasBlocked() && afterBlocking.complete(status));
    }

    /** Notes that the program has filled a pipe. */
    void blocks() {
        first.complete(BLOCKED);
    }

    private boolean hasBlocked() {
        return first.getNow(0) == BLOCKED;
    }

    boolean isSet() {
        return (hasBlocked() ? afterBlocking : first).isDone();
    }

    /** Returns the status of a program that has ended. */
    int value() {
        return (hasBlocked() ? afterBlocking : first).join();
    }

    /** Returns whether the program has ended or filled a pipe. */
    boolean hasOutput() {
        return first.isDone();
    }

    /** Waits until the program has ended or filled a pipe, and ignores interrupts. */
    void awaitOutput() {
        var _ = first.join();
    }

    /** Waits until the program has ended, and returns its status. */
    int await() throws InterruptedException {
        try {
            int status = first.get();
            return status == BLOCKED ? afterBlocking.get() : status;
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns whether the program ends within the timeout. */
    boolean await(long timeout, TimeUnit unit) throws InterruptedException {
        long start = nanos.getAsLong();
        try {
            if (first.get(timeout, unit) == BLOCKED) {
                afterBlocking.get(Math.max(0, unit.toNanos(timeout)) - (nanos.getAsLong() - start),
                        TimeUnit.NANOSECONDS);
            }
            return true;
        } catch (TimeoutException | ExecutionException stillRuns) {
            return false;
        }
    }
}
