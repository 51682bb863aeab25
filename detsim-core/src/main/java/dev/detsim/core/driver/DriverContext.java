package dev.detsim.core.driver;

import dev.detsim.Node;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Draws;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.Transfer;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a world offers to the drivers of its devices. Everything here is called on the world's one carrier: by a simulated
 * thread inside a hook, or by the loop between two steps (an action of {@link #after}). No locks are needed.
 */
public interface DriverContext {
    /** What decides the run. */
    RunPlan plan();

    /** Returns the log of the states that power failures leave. */
    DiskStateLog diskStates();

    /** Virtual time since the start of the world, in nanoseconds. */
    long now();

    /** Virtual wall clock, in nanoseconds since 1970-01-01T00:00:00Z. */
    long wallClock();

    /** The program is shown the time of a file, in nanoseconds since 1970. */
    void showTime(long time);

    /**
     * Has the loop run {@code action} in {@code delay} nanoseconds of virtual time, between two steps. The action must not
     * block and has no current process. Actions run in the order of (deadline, sequence).
     */
    TimerEntry after(long delay, Runnable action);

    /** A stream of random numbers of its own for {@code purpose}; the same for the same seed. Each number counts as an input of the program. */
    Draws draws(String purpose);

    /** Does the same for choices that a program can notice only by a clock or a second thread. */
    default Draws drawsForTiming(String purpose) {
        return draws(purpose);
    }

    /** Folds a value into the hash of the run. */
    void fold(Kind kind, long value);

    /** Folds bytes into the hash of the run. */
    void fold(Kind kind, byte[] bytes, int from, int length);

    /** Folds a range of a buffer as if it were in an array. */
    default void fold(Kind kind, ByteBuffer bytes, int from, int length) {
        byte[] copy = new byte[length];
        bytes.get(from, copy);
        fold(kind, copy, 0, length);
    }

    /** Fails the run, even if the program catches the error. */
    default void fail(Error error) {
        // only a world has a verdict
    }

    /** The process of the calling simulated thread. */
    Owner process();

    /** All hosts in the order of their numbers. */
    List<Host> hosts();

    /** Returns the faults on single calls. */
    default Calls calls() {
        return Calls.NONE;
    }

    /** Returns the record of what faults have done. */
    default FaultImpacts impacts() {
        return FaultImpacts.NONE;
    }

    /** Returns the ports that containers have published. */
    PublishedPorts publishedPorts();

    /** The host with this name, or null. */
    Host hostNamed(String name);

    /** The host with this address, or null. */
    Host hostAt(InetAddress address);

    /** The host of a node; an error that names the node if it is of another world. */
    Host hostOf(Node node);

    /**
     * Has code of the test answer, whoever the caller is: as the test's process, and while nobody else runs. If it throws, the run
     * fails, and the answer is null.
     *
     * @param what what is asked, for the message
     */
    <T> @Nullable T ask(String what, Supplier<T> question);

    /**
     * A scheduling point of the calling thread with an effect that others can see: another thread may run first. To be called
     * before the effect. Throws the error that ends a dead thread when the calling thread's process was killed: nothing may
     * have happened yet, and callers must let it pass.
     */
    void point(Point at);

    /** Notes a datagram, or a write to a connection, for the host with the number {@code peer}. That is negative if there is no such host. */
    default void sent(int peer, byte[] bytes, int offset, int length) {
        // only the throttle and reports want to know
    }

    /** Notes that the running thread is about to wait with a timeout of so many nanoseconds, whose timer is due at {@code deadline}. */
    default void setsTimeout(long nanos, long deadline) {
        // only fault injection wants to know
    }

    /** The running thread no longer waits for this, since its time is over. */
    default void timedOut(Supplier<Reason> waited) {
        // only reports want to know
    }

    /** The same; {@code what} says on what the effect will be, such as the name of a file, and is only asked for if a fault strikes. */
    default void point(Point at, Supplier<String> what) {
        point(at);
    }

    /** Passes the scheduling point before a system call. */
    default void point(SystemCall call, Supplier<String> what) {
        point(call.isOfDisk() ? Point.DISK : Point.NETWORK, what);
    }

    /** Injects the faults that wait for an operation of a host which has no scheduling point of its own. Throws as {@link #point} does. */
    default void operation(Host host, Operation operation, Supplier<String> what) {
        // only fault injection wants to know
    }

    /** The calling thread has given a device data, or got some: its calls are no loop that waits. */
    void moved();

    /** Notes that the calling process has begun to listen on a port. */
    default void listens() {
        // only fault injection wants to know
    }

    /**
     * Has the calling thread wait while a device works for it; others run meanwhile. Throws as {@link #point} does when its process
     * is killed. The nanoseconds are not asked for in an initialiser of the JVM, which takes no time: one world runs it, the next does
     * not, and has to draw the same.
     */
    void work(LongSupplier nanos);

    /**
     * Returns a condition that holds while the calling thread only writes to files and fsyncs them. It ends when the thread waits, uses
     * the network, reads, opens, renames or deletes a file, or ends. All calls within one such burst return the same object.
     */
    default BooleanSupplier burst() {
        return () -> false;
    }

    /** Runs a wait of the calling thread that a fault causes, and that therefore does not count as a slow reaction of its process. */
    default void stall(Runnable wait) {
        wait.run();
    }

    /** A queue on which simulated threads wait for a device. */
    WaitQueue newWaitQueue();

    /** The same; {@code reason} is only asked for when a run has failed. */
    default WaitQueue newWaitQueue(Supplier<Reason> reason) {
        return newWaitQueue();
    }

    /** The same for system calls of files, in which virtual threads keep their carriers. */
    default WaitQueue newCallQueue(Reason reason) {
        return newWaitQueue();
    }

    /** Counts one effect of an injected fault: {@code fault} is a name such as {@code "partition"}. */
    void effective(String fault);

    /** Adds to a counter of the run's summary. */
    void count(String counter, long delta);

    /** What adds to a counter of the summary, where that happens all the time. */
    LongConsumer counter(String name);

    /** Records an event of the calling process, or of the world. The payload is computed only if it is needed, possibly later. */
    void emit(Kind kind, Supplier<Payload> payload);

    /** Records an event of the host with this number, from any thread. */
    void emit(Kind kind, int host, Supplier<Payload> payload);

    /** Records an event of the calling process, or of the world, whose text no code interprets. */
    default void event(Kind kind, Supplier<String> detail) {
        emit(kind, () -> new Payload.Text(detail.get()));
    }

    /** Records an event of the host with this number whose text no code interprets. */
    default void event(Kind kind, int host, Supplier<String> detail) {
        emit(kind, host, () -> new Payload.Text(detail.get()));
    }

    /** Returns whether the run records all of its events, for a report or an event file. */
    boolean isRecording();

    /** Adds an event with the caller's stack to the history of a traced run. The payload is computed outside the simulation. */
    default void link(Function<ThreadStack, Payload> payload) {
        // only reports want to know
    }

    /**
     * Notes that a packet sets out.
     *
     * @param from    the number of its host
     * @param to      that of the host that it is meant for, or a negative one if there is none
     * @param arrival virtual time at which it arrives, in nanoseconds, or -1 if it is lost
     * @param detail  what else there is to say; only asked for when the run is being recorded
     */
    void packet(int from, int to, long arrival, Supplier<Payload> detail);

    /** Sets the bytes that the following network events send or receive; null for none. Only recorded runs need to call this. */
    default void transfers(@Nullable Transfer bytes) {
        // Only the trace viewer needs it.
    }
}
