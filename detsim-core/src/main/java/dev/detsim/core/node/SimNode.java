package dev.detsim.core.node;

import static java.util.Objects.requireNonNull;

import dev.detsim.Command;
import dev.detsim.DiskError;
import dev.detsim.DiskProfile;
import dev.detsim.DiskSpeed;
import dev.detsim.Exit;
import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.core.driver.DiskDriver;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.process.Settings;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.process.StartUp;
import dev.detsim.core.time.Clock;
import dev.detsim.core.time.NodeClock;
import dev.detsim.core.time.Span;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.lifecycle.Processes;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A node: a machine and what is set about it. Its {@link Supervisor} has the processes that run there. */
public final class SimNode implements Node {
    /** In microseconds a second: a clock that is as wrong as that stands still, or runs twice as fast. */
    private static final int MOST_DRIFT = 1_000_000;
    private final Host host;
    private final Settings settings;
    private final NodeClock clock;
    private final Supervisor supervisor;
    private final Clock time;
    private final Threads threads;
    private final Processes processes;
    private final InstalledDrivers drivers;
    private final RunLog log;
    private Optional<StatementFaults> statements = Optional.empty();
    private boolean hasRealFiles;
    private boolean isDiskConfigured;

    SimNode(Machine machine, Supervisor supervisor, Clock time, Threads threads, Processes processes,
            InstalledDrivers drivers, RunLog log) {
        host = machine.host();
        settings = machine.settings();
        clock = machine.clock();
        this.supervisor = supervisor;
        this.time = time;
        this.threads = threads;
        this.processes = processes;
        this.drivers = drivers;
        this.log = log;
    }

    /** The machine. */
    public Host host() {
        return host;
    }

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public InetAddress address() {
        return host.address();
    }

    @Override
    public String toString() {
        return host.name();
    }

    @Override
    public Node main(Main body) {
        supervisor.runs(requireNonNull(body,
                () -> "main of node [" + name() + "] is [null]: expected the code that the node runs"));
        return this;
    }

    @Override
    public Node main(Class<?> mainClass, String... args) {
        MainMethod method = MainMethod.of(requireNonNull(mainClass,
                () -> "main of node [" + name() + "] is [null]: expected a class with a main method"));
        requireNonNull(args, () -> "arguments of main of node [" + name() + "] are [null]: expected zero or more"
                + " strings");
        return main(() -> method.run(args.clone()));
    }

    @Override
    public Node main(String mainClass, String... args) {
        requireNonNull(mainClass,
                () -> "main of node [" + name() + "] is [null]: expected the name of a class with a main method");
        requireNonNull(args, () -> "arguments of main of node [" + name() + "] are [null]: expected zero or more"
                + " strings");
        return main(() -> MainMethod.of(named(mainClass)).run(args.clone()));
    }

    private Class<?> named(String mainClass) {
        try {
            return Class.forName(mainClass, false, threads.running().visible().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    "main class [" + mainClass + "] of node [" + name() + "] was not found on the class path ["
                            + System.getProperty("java.class.path") + "]",
                    e);
        }
    }

    @Override
    public Node classPath(Path... entries) {
        var program = ProgramLoader.of(List.of(entries));
        supervisor.loadsFrom(program);
        return property("java.class.path", program.classPath());
    }

    @Override
    public Node property(String key, String value) {
        settings.property(key, value);
        return this;
    }

    @Override
    public Node variable(String name, String value) {
        settings.variable(name, value);
        return this;
    }

    @Override
    public Node command(String name, Command answer) {
        settings.commands().put(name, answer);
        return this;
    }

    @Override
    public Node clock(Duration ahead, int drift) {
        requireNonNull(ahead, () -> "clock offset of node [" + name() + "] is [null]: expected a duration");
        if (Math.abs((long) drift) > MOST_DRIFT) {
            throw new IllegalArgumentException("clock drift of node [" + name() + "] is [" + drift + "] microseconds"
                    + " per second: expected -" + MOST_DRIFT + " to " + MOST_DRIFT);
        }
        long before = clock.at(time.now());
        clock.set(time.now(), ahead.toNanos(), drift);
        processes.clockJumped(host, clock.at(time.now()) - before);
        supervisor.note(NodeEvent.CLOCK_SET, "has its clock offset set to " + ahead);
        return this;
    }

    /** Its wall clock jumps by so much, and back when the fault is closed. */
    public Fault jump(Duration by) {
        jump(by.toNanos());
        log.count("effective.clock-jump", isRunning() ? 1 : 0);
        return () -> jump(-by.toNanos());
    }

    private void jump(long nanos) {
        clock.jump(nanos);
        processes.clockJumped(host, nanos);
        supervisor.note(NodeEvent.CLOCK_JUMPED,
                "has a clock jump of " + String.format(Locale.ROOT, "%+.3f s", nanos / 1e9));
    }

    @Override
    public Node disk(DiskSpeed speed) {
        disks().speed(host, speed);
        return this;
    }

    @Override
    public Node disk(DiskProfile profile) {
        disks().profile(host, requireNonNull(profile,
                () -> "disk of node [" + name() + "] is [null]: expected a profile, for example DiskProfile.XFS"));
        return this;
    }

    @Override
    public Node disk(Node other) {
        requireNonNull(other, "node [null]: expected the node whose disk to share");
        if (!(other instanceof SimNode node) || node.processes != processes) {
            throw new IllegalArgumentException("node [" + other.name() + "] belongs to another simulation: create"
                    + " nodes in the test method, not in static fields");
        }
        disks().share(host, node.host);
        return this;
    }

    @Override
    public Node quota(long bytes) {
        disks().quota(host, bytes);
        return this;
    }

    @Override
    public Node copyIn(Path real, Path to) {
        disks().copyIn(host, real.toAbsolutePath().normalize(), to.toAbsolutePath().normalize());
        return this;
    }

    @Override
    public Fault fail(DiskError calls, double rate) {
        return disks().fail(host, checked(calls), rate, null);
    }

    @Override
    public Fault fail(DiskError calls, double rate, Predicate<Path> files) {
        return disks().fail(host, checked(calls), rate,
                requireNonNull(files, "file filter is [null]: expected a predicate that selects the files that fail"));
    }

    /** Fails the next read, write or fsync of a thread that {@code isCaller} accepts, unless the fault is closed first. */
    public Fault failOnce(BooleanSupplier isCaller) {
        return disks().failOnce(host, isCaller);
    }

    private static DiskError checked(DiskError calls) {
        return requireNonNull(calls, "disk error is [null]: expected, for example, DiskError.FORCE");
    }

    /** Notes that its program does not use the simulated disk. */
    public void usesRealFiles() {
        hasRealFiles = true;
        warnOfUnusedDisk();
    }

    private void warnOfUnusedDisk() {
        if (isDiskConfigured) {
            warnOfRealFiles("the faults and settings of its node's disk have no effect");
        }
    }

    private void warnOfRealFiles(String consequence) {
        if (hasRealFiles) {
            log.count(CounterNames.CONTAINER_NOTICE + "the files of a native server are real, so " + consequence, 1);
        }
    }

    private DiskDriver disks() {
        isDiskConfigured = true;
        warnOfUnusedDisk();
        if (drivers.disks() == null) {
            throw new IllegalStateException("the simulation has no disks: add dev.detsim:detsim-fs to the class path");
        }
        return drivers.disks();
    }

    @Override
    public Node restarts(RestartPolicy when, Duration pause) {
        supervisor.restarts(requireNonNull(when, "restart policy [null]: expected, for example, RestartPolicy.ALWAYS"),
                Span.nanos(pause, () -> "restart delay of node [" + name() + "] is"));
        return this;
    }

    /** Its processes. */
    Supervisor supervisor() {
        return supervisor;
    }

    @Override
    public Node start() {
        supervisor.start();
        return this;
    }

    @Override
    public void kill() {
        supervisor.kill();
    }

    @Override
    public void stop(Duration patience) {
        supervisor.stop(patience);
    }

    @Override
    public Node awaitPort(int port, Duration timeout) throws InterruptedException {
        waits().awaitPort(port, timeout);
        return this;
    }

    @Override
    public Exit awaitExit(Duration timeout) throws InterruptedException {
        return waits().awaitExit(timeout);
    }

    private NodeWaits waits() {
        threads.checkInside("node [" + name() + "]");
        return new NodeWaits(this, time);
    }

    /** Returns whether it has a program to run. */
    public boolean hasMain() {
        return supervisor.hasMain();
    }

    /** Returns the TCP ports on which its running process listens. */
    public Set<Integer> ports() {
        var network = drivers.network();
        return network == null ? Set.of() : supervisor.process().map(network::listeningPorts).orElse(Set.of());
    }

    @Override
    public Optional<Exit> exit() {
        return supervisor.exit();
    }

    @Override
    public void powerOff() {
        warnOfRealFiles("a power failure loses no more of its data than a kill");
        supervisor.powerOff();
    }

    @Override
    public void restart() {
        supervisor.restart();
    }

    @Override
    public void pause() {
        supervisor.pause();
    }

    @Override
    public void resume() {
        supervisor.resume();
    }

    @Override
    public boolean isRunning() {
        return supervisor.isRunning();
    }

    @Override
    public <T> T call(Callable<T> function) throws Exception {
        threads.checkInside("node [" + name() + "]");
        SimThread caller = threads.running();
        if (caller == null || caller.isPeeking) {
            throw new IllegalStateException("call of node [" + name() + "] would wait inside an invariant or a peek:"
                    + " use peek(...) to read the node's state there");
        }
        return supervisor.call(function);
    }

    @Override
    public <T> Optional<T> peek(Callable<T> function) {
        threads.checkInside("node [" + name() + "]");
        requireNonNull(function, () -> "peek at node [" + name() + "] is [null]: expected a function");
        return supervisor.process().filter(SimProcess::alive).flatMap(process -> processes.peeks.at(process, function));
    }

    /** Starts a thread in its running process. */
    public SimThread spawn(String threadName, Runnable body) {
        return supervisor.startThread(body, threadName);
    }

    /** Returns the faults of its statements; empty unless it is a database server. */
    public Optional<StatementFaults> statements() {
        return statements;
    }

    /** Makes it a database server. */
    public void runsStatements(StatementFaults faults) {
        statements = Optional.of(faults);
    }

    /** Returns the start-up of its running process. */
    public Optional<StartUp> startUp() {
        return supervisor().process().filter(SimProcess::alive).map(SimProcess::startUp);
    }
}
