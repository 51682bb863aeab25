package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.access.SharedSecrets;
import jdk.internal.misc.Unsafe;

/**
 * The JVM's garbage collector, for a world that shows whether a test depends on it. Such a world does not replay. The collector clears its
 * references at any time, and its cleaners and finalizers run in the world's own threads.
 */
public final class DetsimCollector implements Runnable {
    /** A test's later requests are served only at powers of two, because a leak would otherwise cost thousands of collections. */
    private static final int ALWAYS_SERVED = 16;
    /** Virtual time between two looks for the results of collections that the program has not requested. */
    private static final long POLL_MILLIS = 10;

    private final ReferenceQueue<Object> queue = new ReferenceQueue<>();
    /** The collector does not enqueue a reference that is unreachable itself. */
    private final List<Object> registered = new ArrayList<>();
    private int requests;
    private long collections;
    private boolean hasHeldReferent;

    /** Private members of the JDK, looked up at the first use. */
    private static final class Members {
        static final Unsafe U = Unsafe.getUnsafe();
        static final long REFERENT = U.objectFieldOffset(Reference.class, "referent");
        static final MethodHandle FINAL_REFERENCE = DetsimMembers.constructor("java.lang.ref.FinalReference",
                "(Ljava/lang/Object;Ljava/lang/ref/ReferenceQueue;)V");
    }

    private static final class Cleanup extends PhantomReference<Object> {
        private final Cleaner.Cleanable action;

        Cleanup(Object referent, ReferenceQueue<Object> queue, Cleaner.Cleanable action) {
            super(referent, queue);
            this.action = action;
        }
    }

    /** Returns the collector of the calling world, or null if it has none. */
    public static @Nullable DetsimCollector current() {
        DetsimWorld world = DetsimWorld.current();
        return world == null ? null : world.collector;
    }

    /** Notes the start of a test, whose first requests are all served. */
    public void testStarts() {
        requests = 0;
        hasHeldReferent = false;
    }

    /** Notes the referent of a new reference. */
    void referred(Object reference, Object referent) {
        ClassLoader loader = referent instanceof ClassLoader itself ? itself
                : (referent instanceof Class<?> type ? type : referent.getClass()).getClassLoader();
        hasHeldReferent |= DetsimLoaders.isOfProcess(loader)
                || (referent instanceof Thread thread && thread != DetsimThreadHooks.currentThread());
        // Libraries keep their weak caches in subclasses.
        hasHeldReferent |= !hasHeldReferent && DetsimOrigin.isJdk(reference.getClass()) && isCalledByProgram();
    }

    private static boolean isCalledByProgram() {
        DetsimMode.enterReal();
        try {
            return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                    .walk(frames -> frames
                            .dropWhile(frame -> frame.getClassName().matches("java\\.lang\\.(ref\\.|Detsim).*"))
                            .limit(1).anyMatch(frame -> !DetsimOrigin.isJdk(frame.getDeclaringClass())));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /**
     * Returns whether the running test has asked for a collection, and watches something that the world may keep: another thread, a new class
     * loader, or an object that a thread which has ended still refers to.
     */
    public boolean hasHeldReferent() {
        return hasHeldReferent && requests > 0;
    }

    /** Returns the number of collections that the program has requested and got. */
    public long collections() {
        return collections;
    }

    /** Implements {@code System.gc()}. The cleaners and finalizers have run when it returns. */
    void collect() {
        if (++requests > ALWAYS_SERVED && Integer.bitCount(requests) > 1) {
            return;
        }
        collections++;
        DetsimMode.enterReal();
        try {
            Runtime.getRuntime().gc();
            boolean isPending = true;
            while (isPending) {
                isPending = SharedSecrets.getJavaLangRefAccess().waitForReferenceProcessing();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            DetsimMode.exitReal();
        }
        runActions();
    }

    /** Runs an action once an object is unreachable. */
    void cleanLater(Object referent, Cleaner.Cleanable action) {
        hasHeldReferent = true;
        register(new Cleanup(referent, queue, action));
    }

    /** Calls an object's {@code finalize} method once the object is unreachable. */
    void finalizeLater(Object referent) throws Throwable {
        Object reference;
        DetsimMode.enterReal();
        try {
            reference = Members.FINAL_REFERENCE.invoke(referent, queue);
        } finally {
            DetsimMode.exitReal();
        }
        register(reference);
    }

    /** The thread starts only when it is needed, because it changes the schedule. */
    private void register(Object reference) {
        registered.add(reference);
        if (registered.size() == 1) {
            Thread thread = new Thread(null, this, "detsim-collector", 0, false);
            thread.setContextClassLoader(null);
            thread.setDaemon(true);
            thread.start();
        }
    }

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(POLL_MILLIS);
                runActions();
            }
        } catch (InterruptedException e) {
            // The program has stopped all of its threads.
        }
    }

    private void runActions() {
        for (Reference<?> next = queue.poll(); next != null; next = queue.poll()) {
            try {
                if (next instanceof Cleanup cleanup) {
                    cleanup.action.clean();
                } else {
                    SharedSecrets.getJavaLangAccess()
                            .invokeFinalize(Members.U.getAndSetReference(next, Members.REFERENT, null));
                }
            } catch (Throwable ignored) {
                DetsimNativeCalls.checkAlive(); // The JDK ignores whatever an action throws.
            }
        }
    }
}
