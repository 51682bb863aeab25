package dev.detsim.core.schedule;

import dev.detsim.core.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Slows down the threads and nodes that keep retrying a failed call or start while a test only waits, so that the wait does not cost much real
 * time. They pay for their failures in virtual time, by counts that are the same in every JVM. During a recovery, it also slows
 * down {@link Resends}. Other work that succeeds is never delayed, because a correct program may have a deadline for it.
 *
 * <p>
 * It applies only in periods whose end detsim has chosen: the faults of a workload, a long outage, and the middle of the time for recovery.
 * No delay outlasts its period. A throttled loop keeps running, so a livelock still fails the test. Times are in virtual nanoseconds.
 */
public final class Throttle {
    private static final long MILLISECOND = 1_000_000;
    /** The price of a failed call, except during the ordinary faults of a workload. */
    private static final long FAILURE_PRICE = 10 * MILLISECOND;
    /** The price of a repeated warning, error or stack trace that follows a failed call. */
    private static final long WARNING_PRICE = 50 * MILLISECOND;
    /** The price of a restart after a process has exited by itself, and has changed its disk exactly as its predecessor did. */
    private static final long RESTART_PRICE = 10_000 * MILLISECOND;
    /** The same while a workload runs under faults, which may cause many such exits. */
    private static final long RESTART_PRICE_IN_WORKLOAD = 1_000 * MILLISECOND;
    /** The sum of the prices that a process can owe without being delayed, and the same for the restarts of a node. Debts shrink as time passes. */
    private static final long PROCESS_BURST = 25_000 * MILLISECOND;
    private static final long NODE_BURST = 30_000 * MILLISECOND;
    /** Each successful operation of a workload pays this much for every process. */
    private static final long OPERATION_CREDIT = 250 * MILLISECOND;
    /** The longest single delay. */
    private static final long LONGEST_DELAY = 100 * MILLISECOND;
    /** If a process exceeds its burst by this much, its failing threads are delayed even though they do not wait. */
    private static final long DEEP_DEBT = 1_000 * MILLISECOND;
    /** The delay of a thread that has resent a message, when it next wakes. It is far below usual timeouts, as the thread may have other duties. */
    private static final long RESEND_DELAY = 20 * MILLISECOND;
    /** Resends need far more evidence than failed calls, so they are watched after this fraction of the time until a recovery is late. */
    private static final int RESENDS_START_DIVISOR = 10;
    /** The first occurrences of a warning are free. A library that all runs share may log one only in the first of them. */
    private static final int FREE_WARNINGS = 10;
    /** Maximum number of warnings that are told apart. Further ones count as repeated. */
    private static final int MOST_FORMS = 10_000;
    /** Outside the periods, a repeated warning costs about as much work as on a real machine. */
    private static final long WARNING_WORK_NANOS = 10_000;

    private final Clock clock;
    private final CpuTime cpu;
    private final boolean isEnabled;
    private final Map<String, Integer> warnings = new HashMap<>();
    /** For each node, the time at which its restarts will be paid. */
    private final Map<String, Long> restartsPaidAt = new TreeMap<>();
    private final Set<String> slowedNodes = new TreeSet<>();
    private final Resends resends = new Resends();
    private boolean isOn;
    private long credit;
    private long workloadEnd;
    private long outageEnd;
    private long recoveryStart;
    private long recoveryEnd;
    private long resendsStart;

    /** The debt of one process. Its threads share it, because a retry may run in a new thread. */
    static final class Account {
        /** The number of its changes on the disk since the faults started. */
        long diskChanges;
        private long paidAt;
        private long usedCredit;
    }

    Throttle(Clock clock, CpuTime cpu, boolean isEnabled) {
        this.clock = clock;
        this.cpu = cpu;
        this.isEnabled = isEnabled;
    }

    /** Notes that faults have started. Until then, nothing is charged. */
    public void faultsStart() {
        isOn = isEnabled;
    }

    /** Returns whether faults have started in a run that may be throttled. */
    public boolean isOn() {
        return isOn;
    }

    /** Ends the periods of a workload's faults and of an outage. */
    public void faultsEnd() {
        workloadEnd = 0;
        outageEnd = 0;
    }

    /** Begins the period in which a workload runs under faults. Failed calls alone are free in it, because the workload asks for that work. */
    public void workloadStarts(long duration) {
        workloadEnd = clock.now() + duration;
    }

    /** Begins a long outage, which also extends a running workload. */
    public void outageStarts(long duration) {
        outageEnd = Math.max(outageEnd, clock.now() + duration);
        workloadEnd += workloadEnd > clock.now() ? duration : 0;
    }

    /** Sets the period in which a workload waits for a recovery that is late. */
    public void awaitsRecovery(long start, long end) {
        recoveryStart = start;
        recoveryEnd = end;
        resendsStart = clock.now() + (start - clock.now()) / RESENDS_START_DIVISOR;
        resends.progressed();
    }

    /** Notes that an operation of a workload has succeeded. */
    public void operationSucceeded() {
        credit += OPERATION_CREDIT;
        resends.progressed();
    }

    /** Notes that a running thread has changed its disk. */
    public void diskChanged(ThreadState thread) {
        if (isOn) {
            resends.diskChanged(thread.process);
        }
    }

    /** Returns whether messages must now be passed to {@link #sent}. */
    public boolean watchesMessages() {
        return isOn && clock.now() >= resendsStart && clock.now() < recoveryEnd;
    }

    /** Notes a message that a running thread sends to a node. It keeps the array. */
    public void sent(ThreadState thread, String receiver, byte[] message) {
        thread.hasResent |= resends.isInLoop(thread.process.host, receiver, message, clock.now());
    }

    /** Returns the nanoseconds for which the current outage, or wait for a recovery, still lasts; at most 0 if there is none. */
    private long restOfWait() {
        return isOn ? Math.max(outageEnd, clock.now() >= recoveryStart ? recoveryEnd : 0) - clock.now() : 0;
    }

    /** Does the same for any period. */
    private long restOfPeriod() {
        return isOn ? Math.max(restOfWait(), workloadEnd - clock.now()) : 0;
    }

    /** Charges a call of a running thread that has failed because of the network or a disk fault. */
    public void callFailed(ThreadState thread) {
        if (restOfWait() > 0) {
            charge(thread, FAILURE_PRICE);
        }
        thread.hasFailedCall = isOn;
    }

    /** Charges a warning, an error or a stack trace of a running thread, if it follows a failed call. Those with equal forms are repetitions. */
    public void logged(ThreadState thread, String form) {
        if (!isOn || (warnings.size() < MOST_FORMS && warnings.merge(form, 1, Integer::sum) <= FREE_WARNINGS)) {
            return;
        }
        cpu.work(thread, WARNING_WORK_NANOS);
        if (thread.hasFailedCall && restOfPeriod() > 0) {
            charge(thread, WARNING_PRICE);
        }
        thread.hasFailedCall = false;
    }

    /** Returns the nanoseconds by which the running thread must be delayed at a scheduling point. */
    public long passes(ThreadState thread) {
        return thread.isCharged && excess(thread.process.account) > DEEP_DEBT ? delay(thread) : 0;
    }

    /** Delays a thread whose wait has just ended, if it has resent a message, or has been charged and its process has exceeded its burst. */
    public void wakes(ThreadState thread) {
        if (thread.isCharged && excess(thread.process.account) > 0) {
            thread.heldUp = Math.max(thread.heldUp, delay(thread));
        }
        thread.isCharged = false;
        if (thread.hasResent && watchesMessages()) {
            thread.heldUp = Math.max(thread.heldUp, Math.min(RESEND_DELAY, recoveryEnd - clock.now()));
            slowedNodes.add(thread.process.host);
        }
        thread.hasResent = false;
    }

    private void charge(ThreadState thread, long price) {
        Account account = thread.process.account;
        long covered = Math.min(price, credit - account.usedCredit);
        account.usedCredit += covered;
        account.paidAt =
                Math.clamp(account.paidAt, clock.now(), clock.now() + PROCESS_BURST + 2 * DEEP_DEBT) + price - covered;
        thread.isCharged = true;
    }

    private long excess(Account account) {
        return account.paidAt - clock.now() - PROCESS_BURST;
    }

    private long delay(ThreadState thread) {
        thread.isCharged = false;
        long nanos = Math.clamp(restOfPeriod(), 0, Math.min(excess(thread.process.account), LONGEST_DELAY));
        if (nanos > 0) {
            slowedNodes.add(thread.process.host);
        }
        return nanos;
    }

    /** Returns the nanoseconds after which a node that repeats a failed start must ask again. If that is 0, the restart is charged. */
    public long beforeRestart(String node) {
        long rest = restOfPeriod();
        if (rest <= 0) {
            return 0;
        }
        long paidAt = Math.max(clock.now(), restartsPaidAt.getOrDefault(node, 0L));
        long excess = paidAt - clock.now() - NODE_BURST;
        if (excess > 0) {
            slowedNodes.add(node);
            return Math.min(Math.min(excess, rest), LONGEST_DELAY);
        }
        restartsPaidAt.put(node, paidAt + (restOfWait() > 0 ? RESTART_PRICE : RESTART_PRICE_IN_WORKLOAD));
        return 0;
    }

    /** Returns the nodes that were delayed so far. */
    public List<String> slowedNodes() {
        return List.copyOf(slowedNodes);
    }
}
