package java.lang;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.util.Arrays;

/** The hooks of {@code ThreadMXBean}, which knows the platform threads of the calling process. */
public final class DetsimThreadBeanHooks {
    private static final String INFO = "java.lang.management.ThreadInfo";

    private DetsimThreadBeanHooks() {
    }

    private static DetsimBeans beans() {
        return DetsimWorld.current().runtime.beans();
    }

    private static Thread[] live() {
        return DetsimWorld.current().runtime.liveThreads();
    }

    /** {@code getThreadCount}. */
    public static int count(Object bean) {
        return live().length;
    }

    /** {@code getDaemonThreadCount}. */
    public static int daemons(Object bean) {
        int daemons = 0;
        for (Thread t : live()) {
            daemons += t.isDaemon() ? 1 : 0;
        }
        return daemons;
    }

    /** {@code getPeakThreadCount}. */
    public static int peak(Object bean) {
        return beans().peak();
    }

    /** {@code resetPeakThreadCount}. */
    public static void resetPeak(Object bean) {
        beans().resetPeak();
    }

    /** {@code getTotalStartedThreadCount}. */
    public static long started(Object bean) {
        return beans().started();
    }

    /** {@code getAllThreadIds}. */
    public static long[] ids(Object bean) {
        return idsOf(live());
    }

    private static long[] idsOf(Thread[] threads) {
        long[] ids = new long[threads.length];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = threads[i].threadId();
        }
        return ids;
    }

    // deadlocks

    /** {@code findDeadlockedThreads}. */
    public static long[] deadlocked(Object bean) {
        return idsOrNull(beans().deadlocked(true));
    }

    /** {@code findMonitorDeadlockedThreads}. */
    public static long[] deadlockedByMonitors(Object bean) {
        return idsOrNull(beans().deadlocked(false));
    }

    private static long[] idsOrNull(Thread[] threads) {
        return threads.length == 0 ? null : idsOf(threads);
    }

    // infos

    /** {@code getThreadInfo(long[], int)}, to which those for one id lead. */
    public static Object infos(Object bean, long[] ids, int depth) {
        return infosOf(ids, false, depth);
    }

    /** {@code getThreadInfo(long[], boolean, boolean)}. */
    public static Object lockInfos(Object bean, long[] ids, boolean monitors, boolean synchronizers) {
        return infosOf(ids, monitors, Integer.MAX_VALUE);
    }

    /** {@code getThreadInfo(long[], boolean, boolean, int)}. */
    public static Object deepInfos(Object bean, long[] ids, boolean monitors, boolean synchronizers, int depth) {
        return infosOf(ids, monitors, depth);
    }

    /** {@code dumpAllThreads(boolean, boolean, int)}, to which the other one leads. */
    public static Object dump(Object bean, boolean monitors, boolean synchronizers, int depth) {
        return infosOf(idsOf(live()), monitors, depth);
    }

    /** Null stands for a thread that is not there. */
    private static Object infosOf(long[] ids, boolean monitors, int depth) {
        check(ids, depth);
        Thread[] threads = new Thread[ids.length];
        for (Thread t : live()) {
            for (int i = 0; i < ids.length; i++) {
                threads[i] = ids[i] == t.threadId() ? t : threads[i];
            }
        }
        DetsimThreadStatus[] statuses = beans().statuses(threads);
        Object infos = Array.newInstance(ThreadInfos.MAKE.type().returnType(), ids.length);
        for (int i = 0; i < ids.length; i++) {
            Array.set(infos, i, statuses[i] == null ? null : info(threads[i], statuses[i], monitors, depth));
        }
        return infos;
    }

    /** The checks and messages of {@code sun.management.ThreadImpl}. */
    private static void check(long[] ids, int depth) {
        for (long id : ids) {
            if (id <= 0) {
                throw new IllegalArgumentException("Invalid thread ID parameter: " + id);
            }
        }
        if (depth < 0) {
            throw new IllegalArgumentException("Invalid maxDepth parameter: " + depth);
        }
    }

    private static Object info(Thread thread, DetsimThreadStatus s, boolean monitors, int depth) {
        StackTraceElement[] stack = depth < s.stack().length ? Arrays.copyOf(s.stack(), depth) : s.stack();
        int locked = 0;
        while (monitors && locked < s.depths().length && s.depths()[locked] < stack.length) {
            locked++;
        }
        try {
            return ThreadInfos.MAKE.invokeWithArguments(thread, s.bits(), s.lock(), s.owner(), 0L, -1L, 0L, -1L, stack,
                    Arrays.copyOf(s.monitors(), locked), Arrays.copyOf(s.depths(), locked), new Object[0]);
        } catch (Throwable e) {
            throw new InternalError(e);
        }
    }

    /** The private constructor that the VM calls; looked for when the first thread is asked about. */
    private static final class ThreadInfos {
        static final MethodHandle MAKE;

        static {
            DetsimMode.enterReal();
            try {
                MAKE = DetsimMembers.constructor(INFO, "(Ljava/lang/Thread;ILjava/lang/Object;Ljava/lang/Thread;JJJJ"
                        + "[Ljava/lang/StackTraceElement;[Ljava/lang/Object;[I[Ljava/lang/Object;)V");
            } finally {
                DetsimMode.exitReal();
            }
        }
    }
}
