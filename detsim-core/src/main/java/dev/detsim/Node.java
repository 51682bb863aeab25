package dev.detsim;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;

/**
 * A simulated machine and the process that runs on it: name, address, disk. Verbs may be called by any thread of the
 * world; they take effect at once unless they say otherwise.
 */
public interface Node {
    /** Host name, unique in its world; resolves to {@link #address}. */
    String name();

    /** IPv4 address, unique in its world. */
    InetAddress address();

    /**
     * Sets the body of the process's main thread, which runs when the node is started. The process ends with its last
     * non-daemon thread.
     */
    Node main(Main main);

    /** Sets the class whose {@code main(String[])} runs when the node is started. */
    Node main(Class<?> mainClass, String... args);

    /**
     * Sets the class whose {@code main(String[])} runs when the node is started, by its name: the node may have a {@link #classPath class
     * path} of its own, where the name stands for another class than in the test.
     */
    Node main(String mainClass, String... args);

    /**
     * Gives the processes that are started from now on a class path of their own, for example that of an older version. They see the
     * JDK, these jars and directories, and nothing of the test's class path, as a JVM that is started with {@code -cp}. What is to run there
     * is to be named: a lambda belongs to the test.
     *
     * @param entries jars and directories of the real machine; {@code lib/*} stands for all jars in {@code lib}
     */
    Node classPath(Path... entries);

    /** A system property of the processes that are started from now on. */
    Node property(String key, String value);

    /** An environment variable of the processes that are started from now on; beside it they have a fixed few. */
    Node variable(String name, String value);

    /**
     * Answers a helper program that its processes start from now on, also from a simple script of {@code sh -c}. A program without an answer
     * fails the test, except for {@code chmod}, {@code df}, {@code du}, {@code ln} and {@code ls}, which act on the node's disk.
     *
     * @param name   the program's name without a directory, such as {@code hostname}
     * @param answer {@link Command#MISSING}, or a function from the arguments to the output and the exit status
     */
    Node command(String name, Command answer);

    /**
     * Sets its wall clock, as an administrator or NTP would: at once it is {@code ahead} of the world's, or behind if that is
     * negative, and from then on it gains so many microseconds a second, or loses them. {@link System#nanoTime}, sleeps and
     * timers go on as before.
     *
     * @param drift from -1,000,000, where it stands still, to 1,000,000
     */
    Node clock(Duration ahead, int drift);

    /** How fast its disk is from now on; each seed draws that for each node unless it is set. */
    Node disk(DiskSpeed speed);

    /**
     * Has calls on its disk fail until the fault is closed.
     *
     * @param rate the share of such calls that fail, from 0 to 1
     */
    Fault fail(DiskError calls, double rate);

    /**
     * Has calls on some files of its disk fail until the fault is closed.
     *
     * @param rate  the share of such calls that fail, from 0 to 1
     * @param files is asked at each such call with the absolute path of the open file, as it is now, and must neither wait nor draw
     */
    Fault fail(DiskError calls, double rate, Predicate<Path> files);

    /** The rules by which its disk loses what was not forced, from now on; {@link DiskProfile#EXT4} unless set. */
    Node disk(DiskProfile profile);

    /**
     * Has the disk of another node, as servers share one of a file server: both see the same files, and each other's locks. It loses
     * nothing with their power.
     */
    Node disk(Node other);

    /** How many bytes its processes may keep on its disk: "Disk quota exceeded" is what they hear if they write more. */
    Node quota(long bytes);

    /**
     * Puts a copy of a real file or directory on its disk, where nothing may be yet. What it contains must be the same in each run.
     *
     * @param real what is copied
     * @param to   the new name, in a directory that exists
     */
    Node copyIn(Path real, Path to);

    /** Starts a process that runs main. */
    Node start();

    /**
     * Kills the process as {@code kill -9} does: its threads stop where they are, its sockets close, its disk stays. None of
     * its {@code catch} and {@code finally} blocks is run, but for those that release a lock, since objects that processes
     * share would stay locked.
     */
    void kill();

    /**
     * Asks the process to end, as {@code SIGTERM} does: its shutdown hooks run, or the handler that it has set for that signal. If it
     * is still there after {@code patience}, it is killed. Returns at once.
     */
    void stop(Duration patience);

    /**
     * Waits in virtual time until a process of this node listens on a TCP port. It opens no connection.
     *
     * @return this node
     * @throws AssertionError if the timeout expires first. The message has the node's other ports, or how its process ended
     */
    Node awaitPort(int port, Duration timeout) throws InterruptedException;

    /**
     * Waits in virtual time until the current process has ended, for example after {@link #stop}. Returns at once if it has ended already.
     *
     * @return how it ended
     * @throws AssertionError        if the timeout expires first
     * @throws IllegalStateException if the node has never been started, or has lost its power
     */
    Exit awaitExit(Duration timeout) throws InterruptedException;

    /** How its last process ended; empty if none has, or if it lost its power. */
    Optional<Exit> exit();

    /** Has a supervisor start main again, after a pause, when a process ends by itself; the verbs of this node do not count as that. */
    Node restarts(RestartPolicy when, Duration pause);

    /**
     * Takes the node's power away, whether a process runs there or not: its threads stop where they are, as by {@link #kill};
     * nobody hears of its connections; and its disk keeps what was forced, while the rest is there, in part or not at all, by the
     * rules of its {@link DiskProfile}. {@link #start} or {@link #restart} brings the power back.
     */
    void powerOff();

    /** Starts main again on the same disk, after a kill if it still runs. */
    void restart();

    /** Stops the process as {@code SIGSTOP} does: no thread of it runs; its kernel still accepts and acknowledges. */
    void pause();

    /** Undoes {@link #pause}. */
    void resume();

    /** Whether a process of this node is alive (paused or not). */
    boolean isRunning();

    /** Runs {@code function} as a thread of this node's process and returns its value; the node must be running. */
    <T> T call(Callable<T> function) throws Exception;

    /**
     * Reads this node's state, for example in an {@linkplain Sim#always invariant}:
     *
     * <pre>{@code
     * sim.always("the term stays below 10", () -> server.peek(() -> Server.term).orElse(0) < 10);
     * }</pre>
     *
     * <p>The function sees the static fields, system properties and clock of the node's process, also while that is paused. No other thread
     * runs meanwhile, and no virtual time passes, so it must only read. If it would wait for a lock, the test fails and names the holder. A class
     * that the process has not initialized yet has the state that its initializer produces in the test's process. If it fails there, the
     * result is empty.
     *
     * @return the function's result; empty if the node is {@linkplain #isRunning down}, or if the result is null
     * @throws IllegalStateException if the function throws a checked exception
     */
    <T> Optional<T> peek(Callable<T> function);

    /** The body of a process's main thread. */
    @FunctionalInterface
    interface Main {
        void run() throws Exception;
    }
}
