package dev.detsim.core.schedule;

import dev.detsim.core.time.Clock;

/**
 * Charges virtual time for the work of threads. Prices are close to those of a real machine, and apply to counts that are the same in every
 * JVM. They do not depend on the seed's preemptions, or on how other threads wait.
 *
 * <p>
 * Time passes faster in three cases, which would otherwise cost as much real time as virtual time. None moves the clock past a timer.
 * <ul>
 * <li>All threads that run are in <em>polling loops</em>, which only another thread or the clock can end. The agent marks such loops.
 * <li>All threads that run are {@linkplain StuckThreads stuck}.
 * <li>The world has worked for very long without being idle. This catches the endless loops that the agent does not recognize.
 * </ul>
 */
public final class CpuTime {
    /** The price of an access to shared memory, in nanoseconds. An access to plain memory costs one, in the runs that count those. */
    public static final int ACCESS_NANOS = 5;
    /** The price of a clock read. */
    public static final int CLOCK_READ_NANOS = 25;
    /** The price of {@code Thread.onSpinWait}. */
    public static final int SPIN_WAIT_NANOS = 25;
    /** The price of {@code Thread.yield}. */
    public static final int YIELD_NANOS = 250;
    /** The lowest price of a wakeup. */
    private static final int WAKEUP_NANOS = 250;
    /** This many wakeups after idle time have their node's latency. Later ones get cheaper, as the processors are awake by then. */
    private static final int COLD_WAKEUPS = 256;
    /** The price of a site that the test's thread reaches for the first time. It stands for loading and interpreting the code around it. */
    private static final int NEW_SITE_NANOS = 500_000;
    /** The number of such sites that are free, so that only the set-up of a framework takes time. */
    private static final int FREE_SITES = 500;
    /** After this many iterations of a polling loop, each one takes a nanosecond longer. A second then passes in a million iterations. */
    private static final int POLLS_PER_NANO = 500;
    /** After this many iterations of a polling loop, each one takes at least its estimated real duration. */
    private static final int LONG_STREAK = 16;
    /** After n times this much work without idle time, in nanoseconds, work takes 1 + n<sup>3</sup> times as long. */
    private static final long BUSY_NANOS = 250_000_000;
    /** Only a world that has worked for this many nanoseconds without idle time is checked for stuck threads. */
    private static final int STUCK_CHECK_NANOS = 100_000;
    /** In a polling loop, a call or a wakeup counts as one iteration for each this many nanoseconds of its price. */
    private static final int WAIT_NANOS_PER_POLL = 25;

    private final Clock clock;
    private final ReadySet ready;
    private final StuckThreads stuck;
    private long busyNanos;
    private long addedNanos;
    private long wakeups;
    private int sites;
    private int delayedThreads;
    /** Changes at each sign of progress, which ends the streak of iterations of every polling thread. */
    private long epoch;

    CpuTime(Clock clock, ReadySet ready) {
        this.clock = clock;
        this.ready = ready;
        stuck = new StuckThreads(clock, ready);
    }

    /** Returns the nanoseconds that have passed beyond the price of the work. */
    public long addedNanos() {
        return addedNanos;
    }

    /** Charges work of a running thread. */
    public void work(ThreadState thread, long nanos) {
        thread.worked(nanos);
        if (busyNanos > STUCK_CHECK_NANOS) {
            addedNanos += stuck.worked(thread);
        }
        if (!thread.isPolling()) {
            epoch++;
        } else if (thread.isBusy() && isAnyReadyWithWork()) {
            return; // It spins on a processor of its own, and must not slow down the work that it waits for.
        }
        clock.pass(nanos);
        busyNanos += nanos;
        if (busyNanos >= BUSY_NANOS) {
            double periods = (double) busyNanos / BUSY_NANOS;
            addedNanos += clock.passUpToTimer((long) (nanos * periods * periods * periods));
        }
    }

    private boolean isAnyReadyWithWork() {
        for (int i = 0; i < ready.size(); i++) {
            if (!ready.get(i).isPolling()) {
                return true;
            }
        }
        return false;
    }

    /** Charges a call or a wakeup by which a thread waits for others. In a polling loop, it counts as one or more iterations. */
    public void waiting(ThreadState thread, long nanos) {
        work(thread, nanos);
        if (thread.retryStreak != null) {
            stuck.waited(thread.retryStreak);
        }
        if (thread.isPolling()) {
            speedUp(thread, nanos / WAIT_NANOS_PER_POLL);
        }
    }

    /** Counts iterations of the polling loop that a running thread is in. */
    public void polled(ThreadState thread, long iterations) {
        thread.polled();
        speedUp(thread, iterations);
    }

    /** Returns whether a thread has polled for so long that the duration of its iterations is worth an estimate. */
    public boolean isLongStreak(ThreadState thread) {
        return streak(thread) >= LONG_STREAK;
    }

    /**
     * Makes the iterations that were just {@linkplain #polled counted} last their estimated duration, if the speed-up has not. Polling
     * threads run in parallel, so only the one that is furthest behind moves the clock.
     */
    public void lasted(ThreadState thread, long iterations, long nanos) {
        long from = thread.pollNanos;
        long to = from + Math.max(0, nanos - iterations * streak(thread) / POLLS_PER_NANO);
        thread.pollNanos = to;
        for (int i = 0; to > from && i < ready.size(); i++) {
            to = Math.min(to, streak(ready.get(i)) == 0 ? 0 : ready.get(i).pollNanos);
        }
        if (to > from) {
            clock.passUpToTimer(to - from);
        }
    }

    /** Only the thread with the fewest iterations moves the clock, so that a fast loop does not slow down one that does real work. */
    private void speedUp(ThreadState thread, long iterations) {
        long from = streak(thread);
        long to = from + iterations;
        thread.pollNanos = from == 0 ? 0 : thread.pollNanos;
        thread.polls = to;
        thread.pollEpoch = epoch;
        for (int i = 0; to > from && to > POLLS_PER_NANO && i < ready.size(); i++) {
            to = Math.min(to, streak(ready.get(i)));
        }
        if (to > from && to > POLLS_PER_NANO) {
            // The time until a delay ends is lost anyway, so it can pass faster still.
            long passed =
                    clock.passUpToTimer((to - from) * (from + to) / 2 / (delayedThreads > 0 ? 1 : POLLS_PER_NANO));
            addedNanos += delayedThreads > 0 ? 0 : passed;
        }
    }

    long streak(ThreadState thread) {
        return thread.pollEpoch == epoch && thread.isPolling() ? thread.polls : 0;
    }

    /** Counts sites that the test's thread has reached for the first time. It pays for them later; see {@link #takeSetUpTime}. */
    public void reachedNewSites(ThreadState thread, int count) {
        sites += count;
        thread.setUpNanos += (long) Math.clamp(sites - FREE_SITES, 0, count) * NEW_SITE_NANOS;
    }

    /**
     * Returns the nanoseconds for which a running thread must now wait to pay for new code, or 0. It waits, because other threads have their
     * own processors. It does so only while none of them is ready or delayed, because their new code is free, and they would win every race.
     */
    public long takeSetUpTime(ThreadState thread) {
        long nanos = ready.size() == 0 && delayedThreads == 0 ? thread.setUpNanos : 0;
        thread.setUpNanos -= nanos;
        return nanos;
    }

    /** Charges the wakeup of a thread whose node has this latency. */
    void wakeUp(ThreadState thread, long latency) {
        clock.pass(Math.max(0, (++wakeups <= COLD_WAKEUPS ? latency : warm(latency)) - WAKEUP_NANOS));
        waiting(thread, Math.min(latency, WAKEUP_NANOS));
    }

    private long warm(long latency) {
        double warmth = (double) wakeups / COLD_WAKEUPS;
        return (long) (latency / (warmth * warmth));
    }

    /** Notes that a thread's injected delay begins or ends. */
    void delayed(boolean begins) {
        delayedThreads += begins ? 1 : -1;
    }

    /** Notes that no thread can run until the next timer, and returns whether the world is idle. A delayed thread still has work. */
    boolean idle() {
        if (delayedThreads > 0) {
            return false;
        }
        busyNanos = 0;
        wakeups = 0;
        epoch++;
        stuck.progressed();
        return true;
    }

    /** Notes that a thread has ended, so that its work was not endless. */
    void ended() {
        busyNanos = 0;
        stuck.progressed();
    }
}
