package java.lang;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The thread and the static fields that the code of a thread sees. It stands in the field in which {@code Thread} keeps
 * the lock of its interrupts, and is that lock, too. So the way from the running thread to it is one field, whose value
 * the JIT compiler keeps while the code goes on, on whichever carrier.
 */
final class DetsimThreadView {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long PLACE = U.objectFieldOffset(Thread.class, "interruptLock");

    /** The platform thread that the virtual one stands for, or null. */
    Thread facade;
    /** The process whose static state the thread sees. */
    DetsimHolderTable statics;
    /** The holders of that process, as many as there were when the thread last asked for one that it did not find. */
    Object[] holders;
    /** Intercepts the uses of a process's classes; usually null. */
    DetsimInspector inspector;
    /** The locks that the thread holds. */
    final DetsimOwnedLocks locks = new DetsimOwnedLocks();

    /** The nesting of {@link #leaveProcess}, and the process that its outermost call has left. */
    private int outsideDepth;
    private DetsimHolderTable left;

    /** The view of a thread that was just made. */
    DetsimThreadView(Thread thread, DetsimHolderTable statics) {
        see(statics);
        U.putReference(thread, PLACE, this);
    }

    /** The view of the running thread, or null outside worlds. */
    @ForceInline
    static DetsimThreadView current() {
        return Thread.currentThread().interruptLock instanceof DetsimThreadView v ? v : null;
    }

    /** Goes on as a process; returns which one it was. */
    DetsimHolderTable see(DetsimHolderTable process) {
        DetsimHolderTable before = statics;
        statics = process;
        boolean isInspected = inspector != null && inspector.process == process && inspector.known != null;
        holders = isInspected ? inspector.known : process.holders;
        return before;
    }

    /** Switches to the static fields that classes have outside the worlds. */
    void leaveProcess() {
        if (outsideDepth++ == 0) {
            left = see(DetsimHolderTable.OUTSIDE);
        }
    }

    /** Undoes {@link #leaveProcess}. */
    void returnToProcess() {
        if (--outsideDepth == 0) {
            see(left);
            left = null;
        }
    }
}
