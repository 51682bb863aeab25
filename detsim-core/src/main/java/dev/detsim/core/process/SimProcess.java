package dev.detsim.core.process;

import dev.detsim.core.command.Answers;
import dev.detsim.core.driver.FileTable;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.schedule.ProcessState;
import dev.detsim.core.time.NodeClock;
import dev.detsim.core.time.StartDate;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One run of a node: its threads, and what they share. */
public final class SimProcess extends DetsimProcess implements Owner {
    private static final String HOOKS = "java/lang/ApplicationShutdownHooks";
    private static final String FILES = "java/io/DeleteOnExitHook";
    private final Host host;
    private final int incarnation;
    private final DetsimHolderTable statics;
    private boolean alive = true;
    private final ProcessState state;
    private boolean shuttingDown;
    private boolean hasEndedByItself;
    private int users;
    private final ThreadCount platformThreads = new ThreadCount();
    private ForkJoinPool pool;
    private Supplier<PrintStream> out;
    private Supplier<PrintStream> err;
    private ThreadGroup group;
    /** Static fields of the JDK that each process has. */
    private final Statics fields;
    private final ProcessId id;
    private final Numbers numbers;
    private final NodeClock clock;
    private final StartDate date;
    private final long started;
    private final StartUp startUp;
    private final FileTable files;
    private final LastWords lastWords = new LastWords();
    private final DiskChanges diskChanges = new DiskChanges();
    private final ErrorClock errorClock = new ErrorClock();
    private final Answers commands;
    private final List<Process> children = new ArrayList<>();
    private final List<Object> referents = new ArrayList<>();
    private final List<Object> ownReferences = new ArrayList<>();
    private final List<Runnable> whenGone = new ArrayList<>();

    /** The gifts of the world to a new process: its id and numbers, the clock of its node, when the world has begun, the time since, and its table of open files. */
    public record Birth(ProcessId id, Numbers numbers, NodeClock clock, StartDate date, long now, FileTable files) {
    }

    /** The run of a host with this number, 1 for the first, that begins now. */
    public SimProcess(Host host, int incarnation, DetsimHolderTable statics, Settings settings, Birth birth) {
        this.host = host;
        this.incarnation = incarnation;
        this.statics = statics;
        state = new ProcessState(host.name(), incarnation);
        id = birth.id;
        numbers = birth.numbers;
        clock = birth.clock;
        date = birth.date;
        started = clock.at(birth.now);
        startUp = new StartUp(birth.now);
        files = birth.files;
        commands = settings.commands();
        fields = new Statics(new FirstValues(this, settings.copy()));
    }

    @Override
    public DetsimStaticFields fields() {
        return fields;
    }

    /** Returns throwaway static fields for a class initializer that this process triggers. */
    DetsimStaticFields scratch() {
        return fields.scratch();
    }

    /** The wall clock of its node. */
    public NodeClock clock() {
        return clock;
    }

    /** The numbers that it gives to what it makes. */
    public Numbers numbers() {
        return numbers;
    }

    /** The group of its first thread: its parent is the top of the process's groups, as in a JVM of its own. */
    public ThreadGroup group() {
        if (group == null) {
            group = new ThreadGroup((ThreadGroup) Jdk.make("java.lang.ThreadGroup"), "main");
        }
        return group;
    }

    @Override
    public long pid() {
        return id.ask();
    }

    @Override
    public String hostName() {
        return host.name();
    }

    @Override
    public long startMillis() {
        return epochMillis(started);
    }

    /** Converts a reading of its {@link #clock} to milliseconds since 1970, for the program to see. */
    public long epochMillis(long nanos) {
        date.ask();
        return TimeUnit.NANOSECONDS.toMillis(date.at(nanos));
    }

    /** Returns the JDK's handle for a process ID. */
    public static ProcessHandle handleOf(long pid) {
        return (ProcessHandle) Jdk.make("java.lang.ProcessHandleImpl", pid, 0L);
    }

    /** Notes a helper program that it has started. */
    public void addChild(Process child) {
        children.removeIf(known -> !known.isAlive());
        children.add(child);
    }

    @Override
    public Process[] children() {
        return children.stream().filter(Process::isAlive).toArray(Process[]::new);
    }

    /** The static state of its classes outside the JDK. */
    public DetsimHolderTable statics() {
        return statics;
    }

    @Override
    public Host host() {
        return host;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    @Override
    public boolean alive() {
        return alive;
    }

    @Override
    public FileTable files() {
        return files;
    }

    /** The process has ended; it does not begin again. */
    public void end() {
        alive = false;
        state.end();
    }

    /** Notes that the process ends without a kill, a signal or a power failure. */
    public void endsByItself() {
        hasEndedByItself = true;
    }

    /** Returns whether {@link #endsByItself} was called. */
    public boolean hasEndedByItself() {
        return hasEndedByItself;
    }

    @Override
    public void whenGone(Runnable action) {
        whenGone.add(action);
    }

    /** Frees the memory of a process that has ended and has no thread left. Its files and sockets may still refer to this object. */
    public void release() {
        whenGone.forEach(Runnable::run);
        whenGone.clear();
        numbers.forgetClasses();
        statics.clear();
        fields.clear();
        signals.clear();
        children.clear();
        logging = new DetsimLogging(statics, null);
        natives = null;
        pool = null;
        group = null;
        out = null;
        err = null;
    }

    /** Returns the referents of all weak, soft and phantom references that it has created. */
    public List<Object> referents() {
        return referents;
    }

    /** Returns those of these references that belong to the program, and not to a cache of the JDK. */
    public List<Object> ownReferences() {
        return ownReferences;
    }

    /** Returns its node's answers to helper programs. */
    public Answers commands() {
        return commands;
    }

    /** The end of what it printed. */
    public LastWords lastWords() {
        return lastWords;
    }

    /** What the schedule knows of it. */
    public ProcessState state() {
        return state;
    }

    /** The count of its platform threads. */
    public ThreadCount platformThreads() {
        return platformThreads;
    }

    /** A non-daemon thread was started. */
    public void userStarted() {
        users++;
    }

    /** A non-daemon thread ended; true if it was the last. */
    public boolean userEnded() {
        return --users == 0;
    }

    /** Begins the shutdown; false if it has begun before. */
    public boolean beginShutdown() {
        boolean first = !shuttingDown;
        shuttingDown = true;
        return first;
    }

    /** Whether something is to be done before it can end. */
    public boolean hasShutdownWork() {
        return !shuttingDown && (fields.has(HOOKS + ".hooks") || fields.has(FILES + ".files"));
    }

    /** Runs the shutdown hooks and waits for them, then deletes what is to be deleted, as {@code java.lang.Shutdown} does. */
    public void runShutdownHooks() {
        Jdk.call(HOOKS.replace('/', '.'), "runHooks");
        if (fields.has(FILES + ".files")) {
            Jdk.call(FILES.replace('/', '.'), "runHooks");
        }
    }

    /** The common pool of the process, or null before its first use. */
    public ForkJoinPool pool() {
        return pool;
    }

    /** Standard output, or null before its first use. */
    public Supplier<PrintStream> out() {
        return out;
    }

    /** Redirects standard output. */
    public void out(Supplier<PrintStream> redirected) {
        out = redirected;
    }

    /** Standard error, or null before its first use. */
    public Supplier<PrintStream> err() {
        return err;
    }

    /** Redirects standard error. */
    public void err(Supplier<PrintStream> redirected) {
        err = redirected;
    }

    /** Sets the common pool. */
    public void pool(ForkJoinPool common) {
        pool = common;
    }

    /** Returns how far it has come with its start-up. */
    public StartUp startUp() {
        return startUp;
    }

    /** Returns the clock of its reaction to injected errors. */
    public ErrorClock errorClock() {
        return errorClock;
    }

    /** Returns the checksum of its changes on the disk. */
    public DiskChanges diskChanges() {
        return diskChanges;
    }
}
