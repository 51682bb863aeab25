package dev.detsim.natives;

import dev.detsim.natives.NativeProcess.NativeThread;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import jdk.internal.misc.Unsafe;

/** POSIX threads, which are threads of the world. */
final class ThreadFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long PAUSE = 1_000;
    private static final AtomicInteger KEYS = new AtomicInteger();

    private ThreadFunctions() {
    }

    private static NativeThread self() {
        return NativeProcess.current().thread(DetsimCarrier.current());
    }

    static long pthreadSelf() {
        return self().id;
    }

    static int pthreadCreate(long thread, long attributes, long start, long argument) {
        NativeProcess process = NativeProcess.current();
        NativeThread made = process.add();
        Thread started = new Thread(null, () -> run(process, made, start, argument), "native-" + made.id);
        started.setDaemon(true);
        U.putLong(thread, made.id);
        started.start();
        return 0;
    }

    private static void run(NativeProcess process, NativeThread thread, long start, long argument) {
        process.adopt(DetsimCarrier.current().current.number, thread);
        thread.result = SimulatedLibraries.call(start, argument, 0, 0);
        thread.hasEnded = true;
        process.waiters.wake(endOf(thread.id), Integer.MAX_VALUE);
    }

    /** No address: stands for what those wait for who wait for the end of a thread. */
    private static long endOf(long thread) {
        return -thread;
    }

    static int pthreadJoin(long thread, long result) {
        NativeProcess process = NativeProcess.current();
        while (!process.byId.get((int) thread - 1).hasEnded) {
            process.waiters.add(endOf(thread)).await();
        }
        if (result != 0) {
            U.putLong(result, process.byId.get((int) thread - 1).result);
        }
        return 0;
    }

    static int pthreadSigmask(int how, long signals, long before) {
        return 0;
    }

    static int pthreadDetach(long thread) {
        return 0;
    }

    static int pthreadSetnameNp(long thread, long name) {
        return 0;
    }

    /** There is nothing to do when a thread ends: its values are freed with its process. Some libraries make a key when they are loaded. */
    static int pthreadKeyCreate(long key, long destructor) {
        U.putInt(key, KEYS.getAndIncrement());
        return 0;
    }

    static int pthreadKeyDelete(int key) {
        return 0;
    }

    static long pthreadGetspecific(int key) {
        return self().specific.getOrDefault(key, 0L);
    }

    static int pthreadSetspecific(int key, long value) {
        self().specific.put(key, value);
        return 0;
    }

    /** Others run, whatever the seed thinks: who calls it waits for them in a loop. */
    static int schedYield() {
        LockSupport.parkNanos(PAUSE);
        return 0;
    }

    static int schedGetcpu() {
        return 0;
    }

    static int schedSetscheduler(int pid, int policy, long parameters) {
        return 0;
    }

    static int setpriority(int which, int who, int priority) {
        return 0;
    }

    static int getNprocs() {
        return Runtime.getRuntime().availableProcessors();
    }
}
