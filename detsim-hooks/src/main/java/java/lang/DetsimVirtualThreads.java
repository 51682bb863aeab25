package java.lang;

import java.lang.invoke.MethodHandles;
import java.util.concurrent.Future;

/**
 * Access to the private parts of {@code VirtualThread}, for the scheduler. A hidden nestmate of that class implements
 * it, which {@link #install} defines. Methods are called on the carrier of the world in question unless they say
 * otherwise.
 */
public abstract class DetsimVirtualThreads {
    static volatile DetsimVirtualThreads installed;
    /** What the kernel takes when it is initialised. */
    static DetsimTransitions transitions;

    /** The kernel as a constant that the JIT can see. To be used after {@link #install} only. */
    static final class Holder {
        static final DetsimVirtualThreads KERNEL = installed;
    }

    /** The kernel of this JVM. */
    public static DetsimVirtualThreads get() {
        return Holder.KERNEL;
    }

    /** Defines the kernel, and what it needs for this version of the JDK, from the bytes of their class files; done once, by the agent. */
    public static void install(byte[] classFile, byte[] transitionsClassFile) throws ReflectiveOperationException {
        transitions = (DetsimTransitions) nestmate(transitionsClassFile);
        installed = (DetsimVirtualThreads) nestmate(classFile);
    }

    private static Object nestmate(byte[] classFile) throws ReflectiveOperationException {
        MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(VirtualThread.class, MethodHandles.lookup());
        Class<?> hidden = lookup.defineHiddenClass(classFile, true, MethodHandles.Lookup.ClassOption.NESTMATE,
                MethodHandles.Lookup.ClassOption.STRONG).lookupClass();
        var constructor = hidden.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    // making threads

    /** A new, not yet started virtual thread whose scheduler is the world; its continuation comes from {@code adopt}. */
    public abstract DetsimContinuation create(DetsimWorld world, String name, Runnable body);

    /** The continuation of a virtual thread, or null if it belongs to no world. */
    public abstract DetsimContinuation continuationOf(Thread thread);

    /** Replaces the continuation of a new virtual thread by the world's, if its scheduler is a world. */
    abstract void adopt(Thread thread);

    // steps

    /** Mounts the thread, runs it to its next yield, unmounts it and tells the world what became of it. */
    public abstract void step(DetsimCarrier carrier, DetsimContinuation thread);

    /** The same with the JDK's own methods: slower, the reference that {@link #step} is held against. */
    public abstract void plainStep(DetsimCarrier carrier, DetsimContinuation thread);

    /**
     * To be called on a carrier before another one goes on with the threads of the world: the VM no longer takes one of them
     * for mounted here. It keeps the data of agents with the thread that it takes for mounted, and would mix them up.
     */
    public abstract void handOver(DetsimContinuation thread);

    /**
     * Tells the VM that the calling thread is the mounted one. While a transformer runs, the VM marks the thread that it takes for mounted,
     * and hides new classes from the agent. If that thread changed before the transformer returned, the mark would stay for good.
     */
    public abstract void announce(DetsimContinuation thread);

    /**
     * Marks the mounted thread as one that cannot leave its carrier. The VM then blocks the carrier at a monitor that another
     * thread holds. Otherwise it would first try to take the thread off, and fail, and from then on find the data of agents
     * with another thread than before. False if it need not be marked, as it is about to park.
     */
    abstract boolean pin(DetsimContinuation thread);

    /** Returns the carrier on which the thread is mounted, or null. */
    abstract Thread carrierOf(DetsimContinuation thread);

    /** Undoes {@link #pin}, if that was true. */
    abstract void unpin(DetsimContinuation thread);

    /** Suspends the mounted thread as {@code Thread.yield} does; false if native frames pin it. */
    public abstract boolean yieldNow(DetsimContinuation thread);

    /** The body of {@code VirtualThread.yieldContinuation}; without the notifications of JVMTI unless the world is plain. */
    abstract boolean yieldContinuation(DetsimContinuation thread);

    /** Unparks the thread. */
    public abstract void unpark(DetsimContinuation thread);

    /** Takes the parking permit of the mounted thread; false if there is none. */
    abstract boolean takePermit(DetsimContinuation thread);

    // states

    /** Whether the thread could run if the scheduler chose it. */
    public abstract boolean isRunnable(DetsimContinuation thread);

    /** Whether the thread waits to enter a monitor. */
    public abstract boolean isEntering(DetsimContinuation thread);

    /** Whether the thread waits for a class that another one initialises, and has left its carrier. */
    public abstract boolean awaitsInitializer(DetsimContinuation thread);

    /** Whether the thread has never run. */
    public abstract boolean isNew(DetsimContinuation thread);

    // the VM's list of threads whose monitor became free

    /** Takes the thread off: it can be put on the list again. */
    public abstract void clearListed(Thread vehicle);

    /** The VM's list, or null after a while if it is empty. Blocks. */
    public abstract Thread takeList();

    /** The next thread of the list; the link is cleared. */
    public abstract Thread nextListed(Thread vehicle);

    /** Whether no other thread comes after one that is in the list. */
    public abstract boolean isLastListed(Thread vehicle);

    /** Does for a thread of the list what the JDK's own unblocker does. */
    public abstract void unblock(Thread vehicle);

    // kill

    /** Makes a parked, blocked or waiting thread runnable, whatever it waits for. */
    public abstract void wake(DetsimContinuation thread);

    /** Suspends the mounted thread for ever. */
    public abstract void abandonSelf(DetsimContinuation thread);

    /** The timer that ends a timed park or wait, or null. */
    public abstract Future<?> timerOf(DetsimContinuation thread);

    /** Cancels the timer of a timed park or wait. */
    public abstract void cancelTimer(DetsimContinuation thread);

    /** Returns whether a thread is parked in virtual time. May be called from any thread. */
    public abstract boolean isParked(DetsimContinuation c);

    /** Returns whether a thread has its parking permit. */
    abstract boolean hasPermit(DetsimContinuation c);
}
