package dev.detsim.core.node;

import static java.util.Objects.requireNonNull;

import dev.detsim.Exit;
import dev.detsim.Node.Main;
import dev.detsim.RestartPolicy;
import dev.detsim.core.driver.DiskDriver;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.driver.NetworkDriver;
import dev.detsim.core.process.DiskChanges;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.time.Clock;
import dev.detsim.core.time.Span;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.lifecycle.Processes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The supervisor of a node's processes. It starts and ends one at a time, and restarts them according to the node's policy. */
final class Supervisor {
    private static final String SYSTEM_LOADER_FIELD =
            Runtime.version().feature() < 26 ? "java/lang/ClassLoader.scl" : "java/lang/ClassLoader$Holder.scl";

    /** Exit statuses as a shell reports them: 128 plus the signal number. */
    private static final int KILLED = 137;
    private static final int TERMINATED = 143;
    /** The nanoseconds after an injected error in which an exit counts as its consequence. */
    private static final long LONGEST_SHUTDOWN = TimeUnit.MINUTES.toNanos(1);
    private final Machine machine;
    private final Host host;
    private final ProcessFactory factory;
    private final Clock clock;
    private final Threads threads;
    private final Processes processes;
    private final InstalledDrivers drivers;
    private final RunLog log;
    private final EventLog events;
    private @Nullable Main main;
    /** The class loader for the next process, if the node has its own class path. */
    private @Nullable ProgramLoader program;
    private RestartPolicy policy = RestartPolicy.NEVER;
    private long pause;
    private @Nullable SimProcess process;
    /** The latest process that received SIGTERM. It is not restarted when it exits. */
    private @Nullable SimProcess stopped;
    /** The class loader of the current process. */
    private @Nullable ProgramLoader loader;
    private int incarnations;
    private boolean powerless;
    private int mainStatus;
    private @Nullable Exit exit;
    private boolean paused;
    /** What the last process that exited by itself has changed on the disk. */
    private DiskChanges lastChanges = new DiskChanges();

    Supervisor(Machine machine, ProcessFactory factory, Clock clock, Threads threads, Processes processes,
            InstalledDrivers drivers, RunLog log, EventLog events) {
        this.machine = machine;
        host = machine.host();
        this.factory = factory;
        this.clock = clock;
        this.threads = threads;
        this.processes = processes;
        this.drivers = drivers;
        this.log = log;
        this.events = events;
    }

    /** Sets the main method of the next process. */
    void runs(Main body) {
        main = body;
    }

    boolean hasMain() {
        return main != null;
    }

    /** Sets the class loader of the next process. */
    void loadsFrom(ProgramLoader loader) {
        program = loader;
    }

    /** Sets the restart policy for processes that exit on their own, and the delay in nanoseconds. */
    void restarts(RestartPolicy when, long after) {
        policy = when;
        pause = after;
    }

    /** Creates the process of the test body. Its thread starts later. */
    void beginBody() {
        process = factory.newBody(machine, ++incarnations);
    }

    /** Returns the latest process, or empty before the first start. */
    Optional<SimProcess> process() {
        return Optional.ofNullable(process);
    }

    private SimProcess current() {
        return requireNonNull(process, "bug in detsim: the node has no process");
    }

    void start() {
        checkHere();
        if (main == null) {
            throw new IllegalStateException(
                    "node [" + host.name() + "] has no main method to run: call main(...) before start()");
        }
        if (isRunning()) {
            throw new IllegalStateException(
                    "node [" + host.name() + "] is already running: call kill() first, or restart()");
        }
        NetworkDriver network = drivers.network();
        if (powerless && network != null) {
            network.powerReturned(host);
        }
        powerless = false;
        process = factory.newProcess(machine, ++incarnations);
        log.downNodes.remove(host.name());
        note(NodeEvent.STARTED, incarnations == 1 ? "starts" : "restarts (run " + incarnations + ")");
        if (program != null) {
            log.fold(Kind.PROCESS, program.fingerprint());
            process.fields().write(SYSTEM_LOADER_FIELD, program);
        }
        mainStatus = 0;
        loader = program;
        Main starts = main;
        startMain(() -> run(starts));
    }

    private void checkHere() {
        threads.checkInside("node [" + host.name() + "]");
    }

    private void run(Main starts) {
        try {
            starts.run();
        } catch (ProcessKilled e) {
            throw e;
        } catch (Throwable e) {
            mainStatus = 1;
            Supervisor.<RuntimeException>rethrow(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void rethrow(Throwable e) throws E {
        throw (E) e;
    }

    /** Starts the main thread of the current process. */
    SimThread startMain(Runnable body) {
        return startThread(body, "main");
    }

    SimThread startThread(Runnable body, String threadName) {
        return processes.spawnIn(current(), () -> {
            Thread t = new Thread(current().group(), body, threadName, 0, false);
            t.setDaemon(false);
            t.setContextClassLoader(loader != null ? loader : DetsimStartup.loader);
            return threads.launch(t);
        });
    }

    void kill() {
        checkHere();
        if (isRunning()) {
            note(NodeEvent.KILLED, "is killed");
            log.count("effective.kill", 1);
            terminate(KILLED);
        }
    }

    void stop(Duration patience) {
        checkHere();
        long nanos = Span.nanos(patience, () -> "stop timeout of node [" + host.name() + "] is");
        if (isRunning()) {
            SimProcess asked = current();
            stopped = asked;
            note(NodeEvent.ASKED_TO_END, "receives SIGTERM");
            startThread(() -> {
                if (!asked.signals.terminate()) {
                    shutDown(asked, NodeEvent.STOPPED, TERMINATED);
                }
            }, "SIGTERM handler");
            var _ = clock.after(nanos, () -> {
                if (asked.alive()) {
                    kill();
                }
            });
        }
    }

    Optional<Exit> exit() {
        if (exit != null) {
            log.symptoms.nodes.exitIsExpected(host.name());
        }
        return Optional.ofNullable(exit);
    }

    private void endedByItself(int status) {
        SimProcess ending = current();
        boolean isPolicy = policy == RestartPolicy.ALWAYS || policy == RestartPolicy.ON_FAILURE && status != 0;
        // To stop after an injected error is correct. A program that is no server, and reports success, has finished its work.
        boolean again = isPolicy || (ending.errorClock().hasFailedCallWithin(LONGEST_SHUTDOWN, clock.now())
                && (status != 0 || ending.startUp().untilListening().isPresent()));
        if (ending != stopped) {
            ending.endsByItself();
            log.symptoms.nodes.exited(host.name(), status, again, () -> ending.lastWords().toString());
        }
        if (again && ending != stopped) {
            restartAfter(isPolicy ? pause : 0, ending, ending.diskChanges().repeats(lastChanges));
            lastChanges = ending.diskChanges();
        }
        terminate(status);
    }

    private void restartAfter(long nanos, SimProcess ended, boolean isRepetition) {
        var _ = clock.after(nanos, () -> {
            if (process == ended && !ended.alive() && !powerless) {
                long delay = isRepetition ? processes.throttle().beforeRestart(host.name()) : 0;
                if (delay > 0) {
                    restartAfter(delay, ended, true);
                } else {
                    start();
                }
            }
        });
    }

    /** Ends the process after its last non-daemon thread has ended. Shutdown hooks run first. */
    void ended() {
        shutsDown("main");
        if (current().hasShutdownWork()) {
            startThread(() -> shutDown(current(), NodeEvent.ENDED, mainStatus), "DestroyJavaVM");
        } else {
            note(NodeEvent.ENDED, "exits with status " + mainStatus);
            endedByItself(mainStatus);
        }
    }

    /** Implements {@code System.exit} for a thread of the process. */
    void exit(int status) {
        shutsDown(requireNonNull(threads.running()).name());
        shutDown(current(), NodeEvent.EXITED, status & 0xff);
    }

    /** Implements {@code Runtime.halt} for a thread of the process. */
    void halt(int status) {
        shutsDown(requireNonNull(threads.running()).name());
        note(NodeEvent.HALTED, "halts with status " + (status & 0xff));
        endedByItself(status & 0xff);
    }

    private void shutsDown(String thread) {
        log.symptoms.nodes.shutsDown(host.name(), thread);
    }

    /** Shuts the process down. A second caller blocks until the process is gone. */
    private void shutDown(SimProcess ending, NodeEvent how, int status) {
        if (!ending.beginShutdown()) {
            waitForEnd();
        }
        ending.runShutdownHooks();
        note(how, "exits with status " + status);
        if (how == NodeEvent.STOPPED) {
            terminate(status);
        } else {
            endedByItself(status);
        }
    }

    private static void waitForEnd() {
        while (true) {
            LockSupport.park();
        }
    }

    private void terminate(int status) {
        SimProcess ending = current();
        exit = new Exit(status, ending.lastWords().toString());
        end(ending);
        drivers.processEnded(ending);
        processes.kill(ending);
    }

    private void end(SimProcess ending) {
        paused = false;
        while (ending.state().isPaused()) {
            processes.resume(ending);
        }
        ending.end();
        log.downNodes.add(host.name());
    }

    void powerOff() {
        checkHere();
        note(NodeEvent.LOST_POWER, "loses power");
        var running = process().filter(SimProcess::alive);
        running.ifPresent(this::end);
        powerless = true;
        exit = null;
        devicesLosePower();
        if (running.isPresent()) {
            log.count("effective.power-off", 1);
            processes.kill(running.get());
        }
    }

    private void devicesLosePower() {
        var last = process;
        NetworkDriver network = drivers.network();
        if (last != null && network != null) {
            network.powerLost(last);
        }
        DiskDriver disks = drivers.disks();
        if (disks != null) {
            if (last != null) {
                disks.processEnded(last);
            }
            disks.powerLost(host);
        }
    }

    void restart() {
        kill();
        start();
    }

    void pause() {
        checkHere();
        if (isRunning() && !paused) {
            paused = true;
            note(NodeEvent.PAUSED, "is paused");
            processes.pause(current());
        }
    }

    void resume() {
        checkHere();
        if (isRunning() && paused) {
            paused = false;
            note(NodeEvent.RESUMED, "is resumed");
            if (processes.resume(current()) > 0) {
                log.count("effective.pause", 1);
            }
        }
    }

    boolean isRunning() {
        return process != null && process.alive();
    }

    <T> T call(Callable<T> function) throws Exception {
        requireNonNull(function, () -> "call of node [" + host.name() + "] is [null]: expected a function");
        if (!isRunning()) {
            throw new IllegalStateException("node [" + host.name() + "] is not running: call start() before call(...)");
        }
        NodeCall<T> call = new NodeCall<>(function);
        SimThread t = startThread(call, "call");
        t.facade().join();
        return call.result(host.name());
    }

    /** Records a change of the node in the trace and as an event. */
    void note(NodeEvent event, String text) {
        switch (event) {
            case STARTED -> log.symptoms.nodes.started(host.name());
            case KILLED -> log.symptoms.nodes.killed(host.name());
            case LOST_POWER -> log.symptoms.nodes.ending(host.name(), "power failure");
            case ASKED_TO_END -> log.symptoms.nodes.ending(host.name(), "stop");
            case PAUSED, RESUMED -> log.symptoms.nodes.paused(host.name(), event == NodeEvent.PAUSED);
            case CLOCK_SET, CLOCK_JUMPED -> log.symptoms.faults.addMomentary("clock of " + host.name(), host.name());
            case STOPPED, ENDED, EXITED, HALTED -> {
                // An exit is recorded with its status.
            }
        }
        log.fold(Kind.PROCESS, host.number() * 31L + event.name().hashCode());
        events.add(Kind.PROCESS, host.name(), threads.running(),
                () -> new Payload.ProcessChange(event.transition(), text));
    }
}
