package java.lang;

import dev.detsim.hooks.Nullable;
import java.security.ProtectionDomain;
import jdk.internal.vm.annotation.DontInline;

/** The hooks that check a simulated thread's {@linkplain DetsimStack stack}, and that note the overflows which a program catches. */
public final class DetsimOverflowHooks {
    private DetsimOverflowHooks() {
    }

    /** Head of {@code sleep}. */
    public static void sleeping(Object receiver) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null) {
            thread.stack.check();
            thread.stack.hasWaited = true;
        }
    }

    /** Head of {@code Object.wait}. */
    public static void waiting(Object monitor) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null) {
            thread.stack.check();
            thread.stack.hasWaited = true;
            thread.stack.checkMovable();
        }
    }

    /** Head of {@code yield}. A virtual thread gets a new stack as on a real JVM, even if the scheduler lets it continue. */
    public static void yielding(Object vehicle) {
        sleeping(vehicle);
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null && thread.facade() == null) {
            thread.stack.spill();
        }
    }

    /** Head of {@code park}, whose caller may already be in the queue of a lock. */
    public static void parking(Object vehicle) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null) {
            thread.stack.checkLate();
            thread.stack.hasWaited = true;
        }
    }

    /** Head of the methods that change the state of another thread, and then tell the scheduler. */
    public static void waking(Object vehicle) {
        checkLate();
    }

    /** Calls {@link DetsimStack#checkLate} if the caller is a simulated thread. */
    static void checkLate() {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null) {
            thread.stack.checkLate();
        }
    }

    /** Head of the methods by which a task keeps its exception. */
    public static void taskFailed(Object task, Throwable thrown) {
        caught(thrown);
    }

    /** Notes an overflow for the report. It makes few calls, because its caller may be at the end of the stack. */
    public static void caught(Object thrown) {
        if (thrown instanceof StackOverflowError error && Thread.currentCarrierThread() instanceof DetsimCarrier c
                && c.inside != null) {
            c.inside.overflow = error;
        }
    }

    /** Called before a class is defined. If the agent overflowed, the JVM would keep the class without rewriting it. */
    public static void defining(Object loader, @Nullable String name, @Nullable ProtectionDomain domain) {
        if (DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.current != null) {
            // The simulator loads its own classes in the middle of operations, which have a smaller reserve.
            if (name == null || !DetsimStartup.isNeverRewritten.test(name.replace('.', '/'))) {
                DetsimStack.rewriterProbe.run();
            } else if (c.real <= 1) {
                DetsimStack.loaderProbe.run();
            }
        }
    }

    /** Called before the boot loader is asked for a class. The JVM's own requests bypass this hook, and are checked after the run. */
    public static void loadingBootClass(@Nullable String name) {
        if (name != null && DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c
                && c.current != null) {
            DetsimMode.enterReal();
            try {
                if (DetsimStartup.isPendingJdkClass.test(name.replace('.', '/'))) {
                    DetsimStack.loaderProbe.run();
                }
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Called by the stack probe, because compiled code checks its stack only if it makes a call. */
    @DontInline
    static void probed() {
    }
}
