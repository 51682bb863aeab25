package dev.detsim.natives;

import static dev.detsim.natives.NativeErrno.fail;

import jdk.internal.misc.Unsafe;

/** Conditions of POSIX threads, and what else threads wait for in C code. */
final class ConditionFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long SECOND = 1_000_000_000;
    private static final int ETIMEDOUT = 110;
    private static final int EAGAIN = 11;
    private static final int ENOSYS = 38;
    // Numbers of system calls, and what a futex is asked for.
    private static final int SYS_GETTID = 186;
    private static final int SYS_FUTEX = 202;
    private static final int SYS_CLOCK_GETTIME = 228;
    private static final long OPERATION = 0x7f;
    private static final int FUTEX_WAIT = 0;
    private static final int FUTEX_WAKE = 1;
    // States of a pthread_once_t.
    private static final int NEVER = 0;
    private static final int NOW = 1;
    private static final int DONE = 2;

    private ConditionFunctions() {
    }

    static int pthreadCondInit(long condition, long attributes) {
        return 0;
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
        long time = U.getLong(until) * SECOND + U.getLong(until + 8);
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
    static long syscall(long number, long first, long second, long third) {
        return switch ((int) number) {
            case SYS_GETTID -> ThreadFunctions.pthreadSelf();
            case SYS_FUTEX -> futex(first, (int) (second & OPERATION), (int) third);
            case SYS_CLOCK_GETTIME -> TimeFunctions.clockGettime((int) first, second);
            default -> SystemFunctions.unknown("syscall(" + number + ")");
        };
    }

    private static long futex(long address, int operation, int value) {
        if (operation == FUTEX_WAKE) {
            NativeProcess.current().waiters.wake(address, value);
            return 0;
        }
        if (operation != FUTEX_WAIT) {
            return fail(ENOSYS);
        }
        if (U.getInt(address) != value) {
            return fail(EAGAIN);
        }
        NativeProcess.current().waiters.add(address).await();
        return 0;
    }
}
