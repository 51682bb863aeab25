package dev.detsim.core.world.handling;

import dev.detsim.Fault;
import dev.detsim.RunResult;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.TestLog;
import dev.detsim.core.world.injection.CallErrors;
import dev.detsim.core.world.injection.Effects;
import dev.detsim.core.world.symptoms.SymptomLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One run of the search of error handling. It lists the I/O calls of the main code, or injects the plan's error and judges what follows. */
public final class ErrorHandling implements Calls, SymptomLog.Observer, TestLog.Observer {
    /** The time for which a lasting error lasts, as in the search by call site. */
    private static final long LASTING_NANOS = TimeUnit.MILLISECONDS.toNanos(2_400);
    /** The time after which it ends even if the main code still waits for a client. Kafka's producer gives up after 120 s. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(130);
    /** The time for which the test waits after an error in the background, and again after its end. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The files of the JVM and of the operating system. */
    private static final Pattern SYSTEM_FILE = Pattern.compile(
            "(/dev/|/proc/|/sys/|" + Pattern.quote(System.getProperty("java.home")) + ").*|.*\\.class");

    private final Threads threads;
    private final Clock clock;
    private final Stepper stepper;
    private final Effects effects;
    private final CallErrors errors;
    private final Optional<MainCallError> planned;
    private final MainCode code;
    private final MainCalls calls;
    private final Delegations delegations;
    private final HandlingJudge judge;
    private @Nullable ErrorPath error;
    private boolean isOver;
    private boolean isRepeated;
    private boolean hasTestEnded;
    /** Whether the latest read from a connection has data to return. */
    private boolean hasData;

    private ErrorHandling(PlanSettings settings, Clock clock, Threads threads, Stepper stepper, Effects effects) {
        this.threads = threads;
        this.clock = clock;
        this.stepper = stepper;
        this.effects = effects;
        errors = effects.errors;
        planned = settings.get(PlanSettings.Option.ERROR).flatMap(MainCallError::parse);
        code = new MainCode(threads,
                settings.get(PlanSettings.Option.MAIN).flatMap(MainNames::parse).orElse(new MainNames(List.of())));
        calls = new MainCalls(code, clock);
        delegations = new Delegations(code, threads);
        judge = new HandlingJudge(settings, code, threads);
    }

    /** Returns the search's part of a world; empty unless the plan asks for it. */
    public static Optional<ErrorHandling> of(PlanSettings settings, Clock clock, Threads threads, Stepper stepper,
            Effects effects) {
        return settings.get(PlanSettings.Option.ERROR)
                .map(_ -> new ErrorHandling(settings, clock, threads, stepper, effects));
    }

    /** Runs some work for the running thread in real mode, unless that thread does the JVM's own work. */
    private <T> Optional<T> observe(Function<SimThread, Optional<T>> work) {
        SimThread thread = threads.running();
        if (isOver || thread == null || thread.dead || !thread.isObserved() || DetsimWorld.current() == null) {
            return Optional.empty();
        }
        DetsimMode.enterReal();
        try {
            return work.apply(thread);
        } finally {
            DetsimMode.exitReal();
        }
    }

    private void note(Consumer<SimThread> work) {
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
    public Optional<CallError> errorOfFile(SystemCall call, String path) {
        return errorOf(new IoCall(call, path, Peer.NONE));
    }

    @Override
    public Optional<CallError> errorOfSocket(SystemCall call, String name, Peer peer) {
        return errorOf(new IoCall(call, name, peer));
    }

    private Optional<CallError> errorOf(IoCall io) {
        SystemCall call = io.call();
        if (call.errors().isEmpty() || planned.filter(own -> !own.call().equals(call.word())).isPresent()
                || (isRepeated && errors.isEmpty())) {
            return Optional.empty();
        }
        boolean isBeforeError = error == null;
        Optional<CallError> result = observe(thread -> {
            boolean isOutgoing = io.peer().isServer();
            OwnStack stack = delegations.stackOf(thread, isOutgoing);
            // A client loses its reply only once that has arrived. An earlier reset would lose the request, as the error of its send does.
            boolean isEarly = call == SystemCall.RECEIVE && !hasData && isOutgoing && stack.isInLibrary();
            if (!thread.makesRoom() || !stack.isOfMain() || isEarly || SYSTEM_FILE.matcher(io.subject()).matches()) {
                return Optional.empty();
            } else if (planned.isEmpty()) {
                calls.list(call, stack);
                return Optional.empty();
            }
            return error == null ? first(thread, io, stack) : later(error, thread, io, stack);
        });
        Runnable debugger = threads.world().stop;
        if (isBeforeError && result.isPresent() && debugger != null) {
            debugger.run(); // With the time of the error as detsim.stopAt, the run stops inside the failing call.
        }
        return result;
    }

    private Optional<CallError> first(SimThread thread, IoCall io, OwnStack stack) {
        var own = planned.orElseThrow();
        var fault = own.faultOf(io.call());
        if (calls.count(io.call(), stack) != own.number() || !calls.methodOf(stack).equals(own.method())
                || fault.isEmpty()) {
            return Optional.empty();
        }
        var path = pathOf(thread, io, stack);
        error = path;
        Fault injected = errors.inject(fault.get(), thread.process.host().name(), thread);
        if (!own.isOnce()) {
            endLater(injected, path);
        }
        if (judge.injected(path, calls.test()) || (!own.isOnce() && !path.isOfDriver())) {
            pauseTest(path);
        }
        return errors.take(io.call(), io.retryKey(), () -> true);
    }

    private ErrorPath pathOf(SimThread thread, IoCall io, OwnStack stack) {
        var waiter = stack.own().isEmpty() && io.peer().isServer() ? delegations.waiterFor(thread)
                : Optional.<SimThread>empty();
        var path = new ErrorPath(code, waiter.orElse(thread), io, planned.orElseThrow(),
                waiter.map(code::of).orElse(stack), clock);
        path.isDelegated = waiter.isPresent();
        return path;
    }

    /** A client's thread retries on its own, so its error lasts for as long as the main code waits for the result. */
    private void endLater(Fault injected, ErrorPath path) {
        var _ = clock.after(LASTING_NANOS, () -> {
            if (path.isDelegated && !errors.isEmpty() && clock.now() - path.nanos < LONGEST_NANOS && path.isWaiting()) {
                pauseTest(path);
                endLater(injected, path);
            } else {
                injected.close();
            }
        });
    }

    /** A test that expects success would tear everything down before a background thread has shown its reaction. */
    @SuppressWarnings("ReferenceEquality")
    private void pauseTest(ErrorPath path) {
        threads.list().stream()
                .filter(other -> other != path.thread && (other.number == 0 || code.of(other).isDriver()))
                .forEach(driver -> stepper.turns.delay(driver.state, PAUSE_NANOS));
        var _ = clock.after(PAUSE_NANOS - 1, () -> judge.listeners.look(path));
    }

    private Optional<CallError> later(ErrorPath path, SimThread thread, IoCall io, OwnStack stack) {
        isRepeated |= clock.now() - path.nanos < LASTING_NANOS && !path.hasReachedTest;
        var again = errors.take(io.call(), io.retryKey(), () -> true);
        again.ifPresent(_ -> judge.failsAgain(pathOf(thread, io, stack)));
        if (again.isPresent() && judge.retries.failed(path, thread, stack, clock.now())) {
            errors.clear();
        }
        return again;
    }

    @Override
    public void opened(Object handle, String what) {
        note(thread -> judge.leaks.opened(handle, what, thread, code.here()));
    }

    /** Notes that the running thread has obtained a JDBC connection. */
    public void connected(Object connection) {
        note(thread -> judge.leaks.connected(connection, thread, code.here()));
    }

    @Override
    public void receives(boolean hasData) {
        this.hasData = hasData;
    }

    @Override
    public void closed(Object handle) {
        DetsimMode.enterReal();
        try {
            judge.leaks.closed(handle);
        } finally {
            DetsimMode.exitReal();
        }
    }

    @Override
    public void accepts(Listener listener) {
        note(thread -> judge.listeners.accepts(thread, listener, delegations.stackOf(thread, false)));
    }

    /** Notes that a thread is created. */
    public void created(SimThread started) {
        note(thread -> {
            OwnStack stack = code.here();
            delegations.starts(thread, stack, started);
            if (error != null && stack.hasOnlyMain()) {
                judge.exceptions.threadStarts(started, stack);
            }
        });
    }

    /** Notes that a thread has become runnable. The waker is null unless a thread has done that. */
    @SuppressWarnings("ReferenceEquality")
    public void wakes(@Nullable SimThread waker, SimThread woken) {
        if (error != null && error.thread == woken) {
            judge.retries.woken();
        }
        if (waker != null && waker == threads.running() && waker.process == woken.process) {
            delegate(waker, () -> delegations.wakes(waker, code.here(), woken));
        }
    }

    /** Notes that a thread has stopped running. */
    public void stepped(SimThread thread) {
        if (thread.linked && !thread.state.isReady()) {
            delegate(thread, () -> delegations.blocks(thread));
        }
    }

    private void delegate(SimThread thread, Runnable work) {
        if (!isOver && !thread.dead && !(isRepeated && errors.isEmpty())) {
            DetsimMode.enterReal();
            try {
                work.run();
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Notes that the running thread enters a handler of the program. */
    public void caught(Throwable thrown) {
        if (error != null) {
            note(thread -> judge.caught(thread, thrown));
        }
    }

    @Override
    public void logged(SimThread thread, String text, @Nullable Throwable thrown) {
        if (error != null) {
            error.logged(thread, text, thrown, clock.now());
        }
        if (thrown != null) {
            judge.exceptions.add(thread, thrown);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void uncaught(SimThread thread, Throwable thrown, boolean endsThread) {
        judge.exceptions.add(thread, thrown);
        // A future can also fail while the main code is still on the stack. Its task has then not ended.
        if (error != null && error.thread == thread && error.hasCaused(thrown)
                && (endsThread || code.here().main().isEmpty())) {
            judge.exceptions.ends(error, thrown, endsThread);
        }
    }

    @Override
    public void testStarts(String id) {
        note(_ -> calls.enter(id));
    }

    @Override
    public void testFails(Throwable failure) {
        note(thread -> judge.failed(thread, failure));
    }

    /** Returns whether an error has been injected, so that the program may be on a path that no passing run takes. */
    public boolean hasInjected() {
        return error != null;
    }

    /** The teardown of a class may close the pools, and so hide a connection that was never returned. */
    @Override
    public void testEnds() {
        hasTestEnded = true;
        settle(judge.leaks.connections::check);
    }

    /** Ends the error, and gives other threads time to close what is open. Call it when the test's body has ended. */
    public void bodyEnds(@Nullable Throwable failure) {
        if (failure != null) {
            testFails(failure);
        }
        errors.clear();
        if (!hasTestEnded) {
            testEnds();
        }
        settle(() -> observe(_ -> Optional.of(judge.hasOpenResources())).orElse(false));
        judge.bodyEnds();
    }

    /** Pauses the running thread for as long as something is open, but at most for {@link #PAUSE_NANOS}. */
    private void settle(BooleanSupplier isOpen) {
        long start = clock.now();
        for (long wait = PAUSE_NANOS >> 6; isOpen.getAsBoolean() && wait <= PAUSE_NANOS; wait <<= 2) {
            effects.pauseUntil(start + wait);
        }
    }

    /** Judges the run. Call it before the processes are killed, with the run's failure or null. */
    public void end(@Nullable Throwable failure) {
        DetsimMode.enterReal();
        try {
            calls.enter("");
            judge.end(failure, calls.frequent());
            isOver = true;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns what the run has recorded. */
    public HandlingSurvey surveyed() {
        return new HandlingSurvey(calls.sites(), calls.costs(), judge.usual(), calls.outputs(),
                Optional.ofNullable(error).filter(_ -> isOver).map(path -> judge.injection(path, isRepeated)));
    }

    /** Returns a run with the verdict of the plan's oracle in place of the test's own. A run without an error keeps its verdict. */
    public RunResult judged(RunResult run) {
        return planned.map(own -> judge.verdict(run, own)).orElse(run);
    }
}
