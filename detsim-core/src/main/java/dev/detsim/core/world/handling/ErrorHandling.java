package dev.detsim.core.world.handling;

import static java.util.Objects.requireNonNull;

import dev.detsim.Fault;
import dev.detsim.RunResult;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.effect.EffectSink;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.process.RealMode;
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
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of the search of error handling. It lists the I/O calls of the main code, or injects the plan's error and judges what follows. */
public final class ErrorHandling extends CallListing implements SymptomLog.Observer {
    /** The time after which the idle threads of a cached pool have ended. */
    private static final long KEEP_ALIVE_NANOS = TimeUnit.SECONDS.toNanos(65);

    private final Clock clock;
    private final TestLog tests;
    private final ErrorTiming timing;
    private final CallErrors errors;
    private final Optional<MainCallError> planned;
    private final EffectComparison comparison;
    private final HandlingJudge judge;
    private final CaseObserver program;
    private @Nullable ErrorPath error;
    private boolean isRepeated;
    private boolean hasTestEnded;
    private boolean hasMethodEnded;

    private ErrorHandling(PlanSettings settings, Threads threads, Stepper stepper, Effects effects, TestLog tests) {
        super(settings.get(PlanSettings.Option.MAIN).flatMap(MainNames::parse).orElse(new MainNames(List.of())),
                stepper.clock, threads, Calls.NONE);
        this.tests = tests;
        clock = stepper.clock;
        errors = effects.errors;
        planned = settings.get(PlanSettings.Option.ERROR).flatMap(MainCallError::parse);
        timing = new ErrorTiming(code, threads, clock, stepper, effects);
        comparison = new EffectComparison(
                settings.get(PlanSettings.Option.EFFECTS).flatMap(ExpectedEffects::parse).orElse(ExpectedEffects.NONE),
                code, clock, timing, operations);
        judge = new HandlingJudge(settings, code, threads, comparison,
                new WorkWatch(code, threads, clock, timing, tests, isOn -> observer.followsMainCode = isOn));
        program = new CaseObserver(this, judge, timing);
        observer = program;
    }

    /** Returns the search's part of a world; empty unless the plan asks for it. */
    public static Optional<ErrorHandling> of(PlanSettings settings, Threads threads, Stepper stepper, Effects effects,
            TestLog tests) {
        return settings.get(PlanSettings.Option.ERROR)
                .map(_ -> new ErrorHandling(settings, threads, stepper, effects, tests));
    }

    @Override
    Optional<CallError> errorOf(IoCall io, Function<SimThread, Optional<Delegations.Origin>> caller) {
        if (error != null && io.call() == SystemCall.SEND && io.peer() == Peer.CLIENT) {
            error.hasAnsweredClient = true;
        }
        if (!matters(io.call())) {
            return Optional.empty();
        }
        boolean isBeforeError = error == null;
        Optional<CallError> result = super.errorOf(io, caller);
        Runnable debugger = threads.world().stop;
        if (isBeforeError && result.isPresent() && debugger != null) {
            debugger.run(); // With the time of the error as detsim.stopAt, the run stops inside the failing call.
        }
        return result;
    }

    /** Each call that matters costs a stack trace. */
    private boolean matters(SystemCall call) {
        return mayFail(call) || program.followsMainCode || call == SystemCall.CREATE || call == SystemCall.UNLINK
                || call == SystemCall.RENAME;
    }

    /** Returns whether a call has to be listed, may get the plan's fault, or may repeat the call that has got it. */
    boolean mayFail(SystemCall call) {
        return planned.isEmpty() || (planned.get().call().equals(call.word()) && (error == null
                || (!call.errors().isEmpty()
                        && (!errors.isEmpty() || !isRepeated || (call.isOfDisk() && !error.isMadeUp)))));
    }

    @Override
    Optional<CallError> take(IoCall io, Delegations.Origin origin) {
        Optional<CallError> fault = Optional.empty();
        if (planned.isEmpty()) {
            fault = super.take(io, origin);
        } else if (planned.get().call().equals(io.call().word())) {
            fault = error == null ? first(io, origin) : later(error, io, origin);
        }
        judge.watch.work().ifPresent(work -> work.ran(origin.stack()));
        if (fault.isEmpty() || io.call() != SystemCall.CREATE) {
            judge.leaks.resources.changes(io, origin.thread(), origin.stack());
        }
        return fault;
    }

    private Optional<CallError> first(IoCall io, Delegations.Origin origin) {
        var own = planned.orElseThrow();
        if (calls.count(io.call(), origin.stack()) != own.number()
                || !calls.methodOf(origin.stack()).equals(own.method()) || !own.suits(io.call())) {
            return Optional.empty();
        }
        var path = pathOf(io, origin);
        if (own.error() == CallError.NOTHING) {
            judge.watch.startControl(path);
            return Optional.empty();
        } else if (judge.expectsWork() && isInBackground(io, origin)) {
            judge.watch.startCase(path, () -> !errors.isEmpty());
        }
        path.step = origin.step();
        error = path;
        judge.injected(path, calls.test());
        var ofLinux = own.faultOf(io.call());
        if (ofLinux.isEmpty()) {
            return Optional.of(own.error());
        }
        Fault injected = errors.inject(ofLinux.get(), origin.thread().process.host().name(), origin.thread());
        if (!own.isOnce()) {
            timing.endLater(injected, path, () -> goesOn(path));
        }
        if (!own.isOnce() && !path.isOfDriver()) {
            timing.pauseTest(path, () -> false);
        }
        return errors.take(io.call(), io.retryKey(), () -> true);
    }

    private ErrorPath pathOf(IoCall io, Delegations.Origin origin) {
        var waiter = waiterFor(io, origin);
        var path = new ErrorPath(code, waiter.orElse(origin.thread()), io, planned.orElseThrow(),
                waiter.map(code::of).orElse(origin.stack()), clock);
        path.isDelegated = waiter.isPresent();
        path.isAsynchronous = origin.stack().own().isEmpty() && io.peer().isServer();
        path.sequence = judge.tests.sequence();
        path.testCall = judge.tests.callOf(path.thread, path.stack);
        return path;
    }

    /** A client's thread retries on its own. Its error lasts while the main code waits for the result, or has left it to that thread. */
    private boolean goesOn(ErrorPath path) {
        if (path.isDelegated && path.isWaiting()) {
            timing.pauseTest(path, () -> false);
            return true;
        }
        return path.isUnnoticed() && comparison.isIncomplete();
    }

    private Optional<CallError> later(ErrorPath path, IoCall io, Delegations.Origin origin) {
        isRepeated |= clock.now() - path.nanos < ErrorTiming.LASTING_NANOS && !path.hasReachedTest;
        var again = errors.take(io.call(), io.retryKey(), () -> true);
        if (again.isEmpty()) {
            // If the JDK has hidden the error, a later write from elsewhere only happens to include the data.
            path.isMadeUp |= io.subject().equals(path.subject)
                    && (!path.handlers.isEmpty() || OwnStack.isSameMethod(origin.stack().place(), path.stack.place()));
        } else {
            var next = pathOf(io, origin);
            judge.failsAgain(next);
            if (judge.retries.failed(path, next, clock.now())) {
                errors.clear();
            }
        }
        return again;
    }

    @Override
    SQLException raise(Supplier<SQLException> cause) {
        return requireNonNull(error).raise(cause);
    }

    @Override
    public void meetsEnd(Object source) {
        if (error != null && !error.planned.error().isThrown()
                && observe(thread -> Optional.of(judge.retries.meetsEnd(thread, source, clock.now()))).orElse(false)) {
            tests.endRun(new AssertionError("a loop does not end at the end of its input"));
            var _ = timing.pause(1);
        }
    }

    /** Returns whether the plan's fault is judged by the program's timeouts. */
    boolean needsTimeouts() {
        return planned.filter(own -> own.error().isDelay()).isPresent();
    }

    @Override
    public void hasTimeout(long nanos) {
        if (needsTimeouts()) {
            note(thread -> judge.hangs.hasSocketTimeout(thread, nanos));
        }
    }

    @Override
    public long lateness() {
        return RealMode.get(judge.hangs::lateness);
    }

    @Override
    public void opened(Object handle, String what) {
        note(thread -> judge.leaks.resources.opened(handle, what, thread, code.here()));
    }

    @Override
    public void names(Object descriptor, Object handle) {
        note(_ -> judge.leaks.resources.names(descriptor, handle));
    }

    @Override
    public Optional<EffectSink> effectSink() {
        return Optional.of(new EffectSink() {
            @Override
            public Consumer<SideEffect> request() {
                return Optional.ofNullable(threads.running()).filter(thread -> !isOver && !judge.isRaising(thread))
                        .map(thread -> comparison.request(delegations.of(thread, true))).orElse(_ -> {});
            }

            @Override
            public void atEnd(Runnable task) {
                comparison.undecided.add(task);
            }
        });
    }

    @Override
    public void closed(Object handle) {
        DetsimMode.enterReal();
        try {
            judge.leaks.resources.closed(handle);
        } finally {
            DetsimMode.exitReal();
        }
    }

    @Override
    public void accepts(Listener listener) {
        super.accepts(listener);
        note(thread -> judge.watch.listeners.accepts(thread, listener, delegations.of(thread, false).stack()));
    }

    @Override
    public void created(SimThread started) {
        super.created(started);
        note(thread -> {
            OwnStack stack = code.here();
            judge.leaks.resources.started(started, thread, stack);
            judge.hangs.starts(stack, started);
        });
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void wakes(@Nullable SimThread waker, SimThread woken) {
        if (error != null && error.thread == woken) {
            judge.retries.woken();
        }
        super.wakes(waker, woken);
    }

    @Override
    boolean follows(SimThread thread) {
        return super.follows(thread) && !(isRepeated && errors.isEmpty());
    }

    /** Notes that the running thread enters a handler of the program. */
    public void caught(Throwable thrown) {
        if (error != null) {
            note(thread -> judge.caught(thread, thrown));
            program.mayBeBackInTest();
        } else if (planned.isEmpty()) {
            note(_ -> judge.later.addUsual(thrown));
        }
    }

    @Override
    public void logged(SimThread thread, String text, @Nullable Throwable thrown) {
        if (error != null) {
            error.logged(thread, text, thrown, clock.now());
        }
        if (thrown != null) {
            judge.crashes.add(thread, thrown);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void uncaught(SimThread thread, Throwable thrown, boolean endsThread) {
        judge.crashes.add(thread, thrown);
        judge.leavesCall(thread, thrown);
        // A future can also fail while the main code is still on the stack. Its task has then not ended.
        if (error != null && error.thread == thread && error.hasCaused(thrown)
                && (endsThread || code.here().main().isEmpty())) {
            error.ends(thrown, endsThread);
        }
    }

    @Override
    public void testFails(Throwable failure) {
        note(thread -> judge.failed(thread, failure));
    }

    /** Returns whether an error has been injected, so that the program may be on a path that no passing run takes. */
    public boolean hasInjected() {
        return error != null;
    }

    /** Compares the side effects. Call it after a test method, because its teardown may stop the service. */
    public void methodEnds() {
        hasMethodEnded = true;
        program.mayBeBackInTest();
        judge.watch.testGoesOn();
        comparison.methodEnds();
    }

    /** The teardown of a class may close the pools, and so hide a connection that was never returned. */
    @Override
    public void testEnds() {
        hasTestEnded = true;
        timing.settle(judge.leaks.resources.connections::check);
    }

    /** Ends the error, and gives other threads time to close what is open. Call it when the test's body has ended. */
    public void bodyEnds(@Nullable Throwable failure) {
        if (failure != null) {
            testFails(failure);
        }
        if (!hasMethodEnded) {
            methodEnds();
        }
        errors.clear();
        if (!hasTestEnded) {
            testEnds();
        }
        timing.settle(() -> observe(_ -> Optional.of(judge.hasOpenResources())).orElse(false));
        if (RealMode.get(judge::bodyEnds)) {
            var _ = timing.pause(KEEP_ALIVE_NANOS);
        }
    }

    /** Also judges the run. */
    @Override
    public void end(@Nullable Throwable failure) {
        super.end(failure);
        ErrorPath path = error;
        if (path != null) {
            RealMode.run(() -> judge.end(path, failure));
        } else if (planned.isEmpty()) {
            RealMode.run(() -> judge.endWithoutFault(calls.frequent()));
        }
    }

    @Override
    public HandlingSurvey surveyed() {
        var sites = calls.sites(sample -> comparison.expectedAt(sample.step(), sample.nanos()));
        return new HandlingSurvey(sites, calls.costs(), planned.isEmpty() ? judge.usual() : judge.watch.keys(),
                calls.outputs(),
                comparison.opaque(),
                Optional.ofNullable(error).filter(_ -> isOver).map(path -> judge.injection(path, isRepeated)));
    }

    /** Returns a run with the verdict of the plan's oracle in place of the test's own. A run without an error keeps its verdict. */
    public RunResult judged(RunResult run) {
        if (internalError != null) {
            return run.failedBy(
                    new IllegalStateException("internal error in the search of error handling", internalError));
        }
        return planned.map(own -> judge.verdict(run, own)).orElse(run);
    }
}
