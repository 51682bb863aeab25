package dev.detsim.core.schedule;

import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.time.Clock;
import java.util.HashSet;
import java.util.Set;

/**
 * Speeds up virtual time while threads run without ever waiting, in two cases that {@link WaitingLoops} notices late or not at all. Time
 * never passes beyond the next timer, so the program sees nothing but a slow processor.
 *
 * <p>
 * A thread may spin while the test sleeps, or while another thread of its process is delayed. Its accesses then take time, unless it keeps reaching new code, as a server does at start-up.
 * Several threads may also preempt each other for ever. Their steps then take longer and longer, until the run reaches its time limit.
 */
public final class BusyThreads {
    /** The number of accesses without waiting after which a thread spins. */
    private static final int SPIN = 50_000;
    /** The same in the seeds that look for races with a polling test. */
    private static final int SHORT_SPIN = 2_000;
    private static final int SPIN_GRANT = 32;
    private static final long NANOS_PER_ACCESS = 20_000;
    /** The number of steps without waiting or waking another thread after which a thread is busy. */
    private static final int BUSY_STEPS = 10_000;
    /** The number of steps of busy threads that take their normal time. This allows for a stress test of 300 million accesses. */
    private static final long FREE_STEPS = 10_000_000;
    /** The number of steps of busy threads after which their points are at least {@link #SPIN_GRANT} accesses apart. */
    private static final long DENSE_STEPS = 1_000_000;
    /** After the free steps, so many steps make each step a nanosecond longer. Ten minutes then pass in two million steps. */
    private static final int STEPS_PER_NANO = 4;

    private final boolean isEnabled;
    private final boolean thinsOut;
    private final int spin;
    private final Set<Integer> sampledSites = new HashSet<>();
    private long busySteps;

    BusyThreads(PlanSettings settings, boolean spinsEarly) {
        isEnabled = settings.hasFormat3();
        thinsOut = settings.hasFormat5();
        spin = spinsEarly ? SHORT_SPIN : SPIN;
    }

    /** Counts accesses that a thread has made during such a sleep or delay, the last one at {@code site}, and lets time pass if it spins. */
    public void accessedDuringSleep(ThreadState thread, int site, int accesses, Clock clock) {
        thread.spun += accesses;
        if (!isEnabled || thread.spun <= spin / 2) {
            return;
        }
        if (sampledSites.add(site)) {
            thread.spun = spin / 2;
        } else if (thread.spun > spin) {
            clock.passUpToTimer(accesses * NANOS_PER_ACCESS);
        }
    }

    /** Returns the number of accesses until a thread's next scheduling point. A spin loop needs few points, and they cost more than its body. */
    public int grant(ThreadState thread, int chosen) {
        if (thinsOut && busySteps > DENSE_STEPS && thread.preemptions > BUSY_STEPS && chosen < SPIN_GRANT) {
            return chosen + SPIN_GRANT; // A fixed distance could preempt a loop at the same place each time.
        }
        return isEnabled && thread.idleTurns > BUSY_STEPS ? Math.max(chosen, SPIN_GRANT) : chosen;
    }

    /** Counts a step of a thread that was preempted, and lets time pass if busy threads have had many. */
    void resumed(ThreadState thread, Clock clock) {
        if (++thread.preemptions > BUSY_STEPS && ++busySteps > FREE_STEPS && isEnabled) {
            clock.passUpToTimer((busySteps - FREE_STEPS) / STEPS_PER_NANO);
        }
    }

    /** Notes that a thread has waited, woken another thread or ended. If it was busy, that was no livelock. */
    void progressed(ThreadState thread) {
        if (thread.preemptions > BUSY_STEPS) {
            busySteps = 0;
        }
        thread.preemptions = 0;
    }

    /** Returns whether a thread has run for a long time without waiting or waking another thread. */
    public static boolean isBusy(ThreadState thread) {
        return thread.preemptions > BUSY_STEPS || thread.idleTurns > BUSY_STEPS;
    }
}
