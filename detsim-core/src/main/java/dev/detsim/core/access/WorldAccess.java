package dev.detsim.core.access;

import dev.detsim.EscapeError;
import dev.detsim.Fault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Integration;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The view of a world for detsim's own modules, such as the workloads and the database servers. It is no part of the API. */
public interface WorldAccess extends Integration {
    /** Returns the view of a world. */
    static WorldAccess of(Sim sim) {
        return (WorldAccess) sim.integration();
    }

    /**
     * Runs {@code call} outside the simulation, while the world stands still. Unlike {@code Detsim.escape}, it causes no warning about
     * replays, because the module guarantees that the result depends only on the run. The call must not wait for a simulated thread. The
     * watchdog allows it 60 times the usual limit.
     *
     * @throws Exception what the call throws
     */
    <T> T call(Callable<T> call) throws Exception;

    /** Does the same for a call that uses nothing but the world's own objects, so that a daemon may reuse the run. */
    <T> T compute(Callable<T> call) throws Exception;

    /** Runs a check in the calling thread. It sees the simulated clock, files and static fields, but takes no time and is never preempted. */
    void check(Runnable check);

    /** Adds a value to the trace hash, so that a replay notices if the real software has behaved differently. */
    void addToHash(long value);

    /** Returns {@link System#nanoTime} of the caller's node, even to a class that the agent does not rewrite. */
    long nanoTime();

    /** Waits until the wall clock of the caller's node has jumped. Like {@code LockSupport.park}, it can return earlier. */
    void awaitClockJump();

    /** Prints to the standard output of the caller's process, even for a class that the agent does not rewrite. */
    void print(String text);

    /** Adds 1 to one of detsim's own counters, which {@link Sim#count} cannot reach. */
    void count(String counter);

    /** Adds a warning to the sweep's summary. Equal sentences are printed once. */
    void warn(String sentence);

    /** Fails the run because something is not simulated, and returns the error to throw. A plain JUnit test then runs without simulation. */
    EscapeError refuse(String what, String instead);

    /** Declares that a node's files are not on its simulated disk. The sweep then warns if the node gets a power failure or a disk fault. */
    void usesRealFiles(Node node);

    /**
     * Returns whether this run records events. Only the replay of a failure does, so a module can skip the work of describing them
     * otherwise. That work belongs into {@link #call}, where it cannot change the run.
     */
    boolean isRecording();

    /**
     * Adds an event of the calling thread to the failure report and the trace viewer. It does not change the run or its trace hash.
     *
     * @param type a few lowercase words, such as {@code lock wait}, by which the viewer filters events
     * @param text one line that describes the event
     */
    void emit(String type, String text);

    /** Adds an event that probably explains a failure. The console report shows up to ten lines of the last such event. */
    void highlight(String type, String text);

    /**
     * Adds an event of a client's operation. The trace viewer draws these events as a history, with one lane for each client. It does not change
     * the run or its trace hash.
     *
     * @param number identifies the operation; an {@link Phase#INVOKED} event can reuse the number of an earlier history
     * @param client the name of the client
     * @param text   the input, followed by the outcome if there is one. It is called outside the simulation, and only if the run records events
     */
    void operation(int number, String client, Phase phase, Supplier<String> text);

    /**
     * Names operations that show the failure which is about to be thrown. Shrinking tries them first.
     *
     * @param operations their names, as in {@link Sim#operation}. Other names stand for operations that shrinking cannot remove
     */
    void suspect(List<String> operations);

    /** Returns whether a partition or a steady delay is in force, so that a node may not hear of a write. */
    boolean areNodesApart();

    /** Declares that the calling thread only drives the clients of a workload, so that its timeouts are not taken for the program's. */
    void drivesWorkload();

    /** Notes that the calling thread works on an operation, so that shrinking can keep the order of threads within it. */
    void performs(String operation);

    /**
     * Declares that the test has small scenarios, so that the schedule search runs them too.
     *
     * @param count the number of scenarios. If a test declares several numbers, the search uses the largest
     * @return the number of the scenario to run, from 1; or 0 if the test is to run as the seed chooses
     */
    default int scenario(int count) {
        return 0;
    }

    /** Notes what a thread waits for when its operation times out. The report shows that if the operation becomes a {@link #suspect}. */
    void timedOut(String operation, Thread thread);

    /** What has happened to a client's operation. */
    enum Phase {
        /** The client is about to send it. */
        INVOKED,
        /** It has returned. */
        OK,
        /** It certainly had no effect. */
        FAILED,
        /** It has ended without an answer, and may still take effect. */
        UNKNOWN,
        /** A checker has found it to be part of an anomaly. */
        ANOMALY
    }

    /** Returns the virtual time after which the run fails. */
    Duration timeLimit();

    /**
     * Lets the current random faults include a long outage early in a workload, which must then last that much longer.
     *
     * @param duration how long the workload lasts without an outage
     * @param recovery how long it may wait after that
     * @param isDurationSet whether the test has set the duration, so that only {@link Faults#withLongOutages} allows an outage
     * @return gives the latest long outage, once it has begun
     */
    Supplier<Optional<Outage>> allowLongOutage(Duration duration, Duration recovery, boolean isDurationSet);

    /**
     * The virtual times of a long outage, as in {@link Sim#now}.
     *
     * @param start when it began
     * @param end   when it ends
     */
    record Outage(Duration start, Duration end) {
    }

    /**
     * Skips the minutes or hours after which TCP would give up on the connections that faults have broken. A socket that only waits for data,
     * without keep-alive, never times out.
     *
     * @return gives a description of each socket that is still open on such a connection
     */
    Supplier<List<String>> timeOutBrokenConnections();

    /** Notes that the calling thread begins an operation of a client, so that its wait can be held against the faults. */
    void operationStarts(String client, String kind);

    /** Notes that this operation has ended. The exception is null if it has succeeded. */
    void operationEnds(@Nullable Throwable exception);

    /**
     * Records, as a symptom, that an operation of a workload has thrown.
     *
     * @param kind       the first word of its name
     * @param isExpected whether a correct system may do that without a fault, as it may while it starts
     */
    void operationThrew(String kind, Throwable exception, boolean isExpected);

    /** Records that the operation of a thread has timed out. The other parameters are those of {@link #operationThrew}. */
    void operationTimedOut(String kind, Thread thread, boolean isExpected);

    /** Reports that an operation of a workload has made progress. That allows all processes more retries before they are throttled. */
    void operationSucceeded();

    /**
     * Sets the period in which threads and nodes that repeat themselves are throttled, because a workload waits for a late recovery.
     * It replaces the previous one. Both ends are {@linkplain Sim#now times of the simulation}.
     */
    void throttleRecovery(Duration start, Duration end);

    /** Records that a server has recovered only after TCP's timeouts were skipped. {@code problem} says what was wrong before. */
    void rescuedByTcp(String server, String problem);

    /** Lists a likely bug: a server passes on no new data after the faults, although the workload's guarantee allows that. */
    default void staysBehind(String server, String problem) {
    }

    /** Returns whether a socket is still open on a connection that a fault has broken. */
    boolean hasBrokenConnections();

    /** Returns whether the current random faults include kills or power failures. */
    boolean areCrashesEnabled();

    /** Returns whether a node has a program to run, which {@link Node#main} has set. */
    boolean hasMain(Node node);

    /** Returns the name of the node with this address, or else the address as text. It makes no simulated lookup. */
    String nodeName(InetAddress address);

    /** Declares that a node is a database server, so that {@link FaultKind#SLOW_STATEMENT} can be injected into it, and returns its faults. */
    SlowStatements slowStatements(Node server);

    /** Returns the SQLSTATE with which a database server must abort its next transaction that could really get this error. */
    Optional<String> pendingAbort(Node server);

    /** Reports that a database server has aborted a transaction, as {@link #pendingAbort} asked. */
    void aborted(Node server);

    /** The faults that make the statements of one database server slow. */
    interface SlowStatements {
        /** Returns whether such a fault is in force. Otherwise, the server need not call {@link #nextDelay}. */
        boolean arePossible();

        /** Chooses how much longer the current statement takes. Call it once for each statement. */
        Duration nextDelay();

        /**
         * Delays every statement until the fault is closed.
         *
         * @throws IllegalArgumentException if the delay is negative
         */
        Fault inject(Duration delay);
    }
}
