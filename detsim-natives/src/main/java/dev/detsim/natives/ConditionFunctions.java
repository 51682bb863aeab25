package dev.detsim.natives;

import static dev.detsim.natives.NativeErrno.fail;

import jdk.internal.misc.Unsafe;

/** Conditions of POSIX threads, and what else threads wait for in C code. */
final class ConditionFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long SECOND = 1_000_000_000;
    private static final int ETIMEDOUT = 110;
    private static final int EAGAIN = 11;
    // Numbers of system calls, and what a futex is asked for.
    private static final int SYS_GETTID = 186;
    private static final int SYS_FUTEX = 202;
    private static final int SYS_CLOCK_GETTIME = 228;
    private static final long OPERATION = 0x7f;
    private static final int FUTEX_WAIT = 0;
    private static final int FUTEX_WAKE = 1;
    private static final int FUTEX_WAIT_BITSET = 9;
    private static final int FUTEX_WAKE_BITSET = 10;
    private static final int FUTEX_CLOCK_REALTIME = 0x100;
    // States of a pthread_once_t.
    private static final int NEVER = 0;
    private static final int NOW = 1;
    private static final int DONE = 2;

    private ConditionFunctions() {
    }

    static int pthreadCondInit(long condition, long attributes) {
        return SharedMutexes.includes(condition) ? SystemFunctions.unknown("pthread_cond_init in a mapped file") : 0;
    }

    static int pthreadCondDestroy(long condition) {
        return 0;
    }

    static int pthreadCondWait(long condition, long mutex) {
        Waiters.Waiter waiter = NativeProcess.current().waiters.add(condition);
        MutexFunctions.pthreadMutexUnlock(mutex);
        waiter.await();
        return MutexFunctions.pthreadMutexLock(mutex);
    }

    /** Until the wall clock shows a time. */
    static int pthreadCondTimedwait(long condition, long mutex, long until) {
        return pthreadCondClockwait(condition, mutex, 0, until);
    }

    static int pthreadCondClockwait(long condition, long mutex, int clock, long until) {
        Waiters waiters = NativeProcess.current().waiters;
        Waiters.Waiter waiter = waiters.add(condition);
        MutexFunctions.pthreadMutexUnlock(mutex);
        long time = nanos(until);
        boolean woken = waiters.await(condition, waiter, time - TimeFunctions.now(clock));
        MutexFunctions.pthreadMutexLock(mutex);
        return woken ? 0 : ETIMEDOUT;
    }

    static int pthreadCondSignal(long condition) {
        NativeProcess.current().waiters.wake(condition, 1);
        return 0;
    }

    static int pthreadCondBroadcast(long condition) {
        NativeProcess.current().waiters.wake(condition, Integer.MAX_VALUE);
        return 0;
    }

    static int pthreadOnce(long state, long function) {
        while (U.getInt(state) == NOW) {
            NativeProcess.current().waiters.add(state).await();
        }
        if (U.getInt(state) == NEVER) {
            U.putInt(state, NOW);
            SimulatedLibraries.call(function, 0, 0, 0);
            U.putInt(state, DONE);
            NativeProcess.current().waiters.wake(state, Integer.MAX_VALUE);
        }
        return 0;
    }

    /** System calls for which old C libraries have no function. */
    static long syscall(long number, long first, long second, long third, long fourth) {
        return switch ((int) number) {
            case SYS_GETTID -> ThreadFunctions.pthreadSelf();
            case SYS_FUTEX -> futex(first, (int) second, (int) third, fourth);
            case SYS_CLOCK_GETTIME -> TimeFunctions.clockGettime((int) first, second);
            default -> SystemFunctions.unknown("syscall(" + number + ")");
        };
    }

    /** Bit sets are taken to match any waiter. That can only cause spurious wakeups, which callers must expect. */
    private static long futex(long address, int flags, int value, long timeout) {
        Waiters waiters = Waiters.at(address);
        int operation = (int) (flags & OPERATION);
        if (operation == FUTEX_WAKE || operation == FUTEX_WAKE_BITSET) {
            return waiters.wake(address, value);
        }
        if (operation != FUTEX_WAIT && operation != FUTEX_WAIT_BITSET) {
            return SystemFunctions.unknown("futex operation " + operation);
        }
        if (U.getInt(address) != value) {
            return fail(EAGAIN);
        }
        if (timeout == 0) {
            waiters.add(address).await();
            return 0;
        }
        long start = operation == FUTEX_WAIT ? 0 : TimeFunctions.now((flags & FUTEX_CLOCK_REALTIME) != 0 ? 0 : 1);
        return waiters.await(address, waiters.add(address), nanos(timeout) - start) ? 0 : fail(ETIMEDOUT);
    }

    /** Reads a {@code struct timespec}. Programs use the largest one for "never". */
    private static long nanos(long timespec) {
        return Math.min(U.getLong(timespec), Long.MAX_VALUE / SECOND / 2) * SECOND + U.getLong(timespec + 8);
    }
}
