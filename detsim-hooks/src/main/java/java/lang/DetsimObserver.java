package java.lang;

import dev.detsim.hooks.Nullable;

/** Follows a program for the search of error handling. Its methods run on the thread that causes the event, and may inject a fault there. */
public abstract class DetsimObserver {
    /** The number of running worlds that have an observer. It is all that the hooks read in the others. */
    static int worlds;

    /** Whether it wants to hear of {@link #returns} in the main code too. */
    public boolean followsMainCode;

    /** Creates an observer that no world has yet. */
    protected DetsimObserver() {
    }

    /** Returns the observer of the calling code, or null. */
    static @Nullable DetsimObserver current() {
        DetsimWorld world = worlds == 0 ? null : DetsimWorld.current();
        return world == null ? null : world.observer;
    }

    /** The running thread is about to block, for at most so many nanoseconds unless they are 0. */
    public abstract void blocks(long timeoutNanos);

    /** The running thread begins a call of a channel that an interrupt ends. */
    public abstract void entersChannel();

    /** Code of the tests is about to make a call. {@code site} has its class, line and callee, as in {@code a.BTest:12 close}. */
    public abstract void calls(@Nullable Object receiver, String site);

    /** That call has returned or created an object. */
    public abstract void gets(Object result, String site);

    /** A method of the tests gets an exception as an argument. */
    public abstract void isTold(Throwable thrown);

    /** A method that could be a callback or a task is about to return. It is given as {@code a.B.run}. */
    public abstract void returns(String method);

    /** The program is about to call a method of JDBC. */
    public abstract void callsJdbc(@Nullable Object receiver, String method) throws Exception;

    /** The program has obtained a JDBC connection. */
    public abstract void connected(Object connection) throws Exception;

    /** The running thread has acquired a lock or some permits. */
    public abstract void acquired(Object synchronizer, String what);

    /** The running thread releases them. */
    public abstract void releases(Object synchronizer);
}
