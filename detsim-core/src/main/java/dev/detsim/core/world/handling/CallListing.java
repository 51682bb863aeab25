package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.TestLog;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the calls of the main code that can get a fault, also those that a library makes for it. This class only observes, so the run keeps its trace hash. */
public sealed class CallListing implements Calls, TestLog.Observer permits ErrorHandling {
    /** The files of the JVM and of the operating system. */
    private static final List<String> SYSTEM_FILES =
            List.of("/dev/", "/proc/", "/sys/", System.getProperty("java.home"));

    final Threads threads;
    final MainCode code;
    final MainCalls calls;
    final OperationTracker operations;
    final Delegations delegations;
    ProgramObserver observer;
    boolean isOver;
    /** The first exception of an observer. The program may catch it, so it is kept for the verdict. */
    @Nullable
    RuntimeException internalError;
    private final Calls faults;
    /** The threads that have called {@code accept}. */
    private final BitSet acceptors = new BitSet();
    /** Whether the latest read from a connection has data to return. */
    private boolean hasData;

    /** Creates a listing, which the drivers see in place of the run's {@code faults} on single calls. */
    @SuppressWarnings("this-escape")
    public CallListing(MainNames main, Clock clock, Threads threads, Calls faults) {
        this.threads = threads;
        this.faults = faults;
        code = new MainCode(threads, main);
        calls = new MainCalls(code, clock);
        operations = new OperationTracker(code, clock);
        delegations = new Delegations(code, threads, operations);
        observer = new ProgramObserver(this);
    }

    /** Runs some work for the running thread in real mode, unless that thread does the JVM's own work. */
    final <T> Optional<T> observe(Function<SimThread, Optional<T>> work) {
        SimThread thread = threads.running();
        if (isOver || thread == null || thread.dead || !thread.isObserved() || DetsimWorld.current() == null) {
            return Optional.empty();
        }
        try {
            return RealMode.get(() -> work.apply(thread));
        } catch (RuntimeException e) {
            internalError = internalError == null ? e : internalError;
            throw e;
        }
    }

    final void note(Consumer<SimThread> work) {
        var _ = observe(thread -> {
            work.accept(thread);
            return Optional.empty();
        });
    }

    /** Notes the class of the test. */
    public void addTest(Class<?> type) {
        note(_ -> code.addTest(type));
    }

    @Override
    public boolean hasCallErrors() {
        return !isOver;
    }

    @Override
    public boolean failsAnyCall() {
        return true;
    }

    @Override
    public void hitsLimit() {
        faults.hitsLimit();
    }

    @Override
    public Optional<CallError> errorOfFile(SystemCall call, String path) {
        return call.errors().isEmpty() ? Optional.empty() : errorOf(new IoCall(call, path, Peer.NONE));
    }

    @Override
    public Optional<CallError> errorOfSocket(SystemCall call, String name, Peer peer) {
        return errorOf(new IoCall(call, name, peer));
    }

    /** Returns the fault for a call of the running thread, which may work for another thread. */
    final Optional<CallError> errorOf(IoCall io) {
        return errorOf(io, thread -> {
            boolean isOutgoing = io.peer().isServer();
            var origin = delegations.of(thread, isOutgoing);
            OwnStack stack = origin.stack();
            // A client loses its reply only once that has arrived. An earlier reset would lose the request, as the error of its send does.
            boolean isEarly = io.call() == SystemCall.RECEIVE && !hasData && isOutgoing && stack.isInLibrary();
            return Optional.of(origin).filter(_ -> stack.isOfMain() && !isEarly && !isExempt(io, stack));
        });
    }

    /** A driver and a pool make JDBC calls of their own, which are part of the call that they have got. */
    private boolean isExempt(IoCall io, OwnStack stack) {
        return io.call() == SystemCall.JDBC ? !stack.isInMain() && JdbcConnections.isInDriver(code)
                : io.subject().endsWith(".class") || SYSTEM_FILES.stream().anyMatch(io.subject()::startsWith);
    }

    /** Does the same, given how to find the code that makes the call. That function runs in real mode. */
    Optional<CallError> errorOf(IoCall io, Function<SimThread, Optional<Delegations.Origin>> caller) {
        return observe(thread -> !thread.makesRoom() ? Optional.empty()
                : caller.apply(thread).filter(origin -> origin.stack().isOfMain()).flatMap(origin -> take(io, origin)));
    }

    /** Takes a call that can get an error, and returns its error. It is called in real mode. */
    Optional<CallError> take(IoCall io, Delegations.Origin origin) {
        calls.list(io.call(), origin, () -> isInBackground(io, origin));
        return Optional.empty();
    }

    /** Returns the exception for a JDBC call that has got its error. This runs the program's code. */
    SQLException raise(Supplier<SQLException> cause) {
        return cause.get();
    }

    /** Returns whether a fault in a call could stop background work. A timeout in the background is mostly an idle worker's. */
    final boolean isInBackground(IoCall io, Delegations.Origin origin) {
        var waiter = waiterFor(io, origin);
        OwnStack stack = waiter.map(code::of).orElse(origin.stack());
        int thread = waiter.orElse(origin.thread()).number;
        // A test often starts a server's loop in a thread of its own.
        boolean isListener = acceptors.get(thread) && (io.call() == SystemCall.ACCEPT || !stack.own().isEmpty());
        return io.call() != SystemCall.TIMED_WAIT && thread != 0 && !stack.isDriver()
                && (stack.hasOnlyMain() || isListener);
    }

    /** Returns the thread that waits while a library's thread makes a call for it. */
    final Optional<SimThread> waiterFor(IoCall io, Delegations.Origin origin) {
        return origin.stack().own().isEmpty() && io.peer().isServer() ? delegations.waiterFor(origin.thread())
                : Optional.empty();
    }

    /** Returns what the hooks report to. */
    public DetsimObserver observer() {
        return observer;
    }

    @Override
    public void accepts(Listener listener) {
        note(thread -> acceptors.set(thread.number));
    }

    @Override
    public void serves() {
        note(operations::serves);
    }

    @Override
    public void receives(boolean hasData) {
        this.hasData = hasData;
    }

    /** Notes that a thread is created. */
    public void created(SimThread started) {
        note(thread -> delegations.starts(thread, code.here(), started));
    }

    /** Notes that a thread has become runnable. The waker is null unless a thread has done that. */
    @SuppressWarnings("ReferenceEquality")
    public void wakes(@Nullable SimThread waker, SimThread woken) {
        if (waker != null && waker == threads.running() && waker.process == woken.process && follows(waker)) {
            RealMode.run(() -> delegations.wakes(waker, code.here(), woken));
        }
    }

    /** Notes that a thread has stopped running. */
    public void stepped(SimThread thread) {
        if (thread.linked && !thread.state.isReady() && follows(thread)) {
            RealMode.run(() -> delegations.blocks(thread));
        }
    }

    /** Returns whether it still matters for which code a thread works. */
    boolean follows(SimThread thread) {
        return !isOver && !thread.dead;
    }

    @Override
    public void testStarts(String id) {
        note(_ -> {
            calls.enter(id);
            observer.testStarts();
        });
    }

    /** Ends the listing. Call it before the processes are killed, with the run's failure or null. */
    public void end(@Nullable Throwable failure) {
        RealMode.run(() -> calls.enter(""));
        isOver = true;
    }

    /** Returns what the run has recorded. */
    public HandlingSurvey surveyed() {
        return new HandlingSurvey(calls.sites(_ -> ExpectedEffects.NONE), calls.costs(), List.of(), calls.outputs(),
                List.of(), Optional.empty());
    }
}
