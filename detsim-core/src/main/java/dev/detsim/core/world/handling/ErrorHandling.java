package dev.detsim.core.world.handling;

import dev.detsim.Fault;
import dev.detsim.RunResult;
import dev.detsim.core.driver.Calls;
import dev.detsim.core.effect.EffectSink;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.injection.CallErrors;
import dev.detsim.core.world.injection.Effects;
import dev.detsim.core.world.symptoms.SymptomLog;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run of the search of error handling. It lists the I/O calls of the main code, or injects the plan's error and judges what follows. */
public final class ErrorHandling extends CallListing implements SymptomLog.Observer {
    private final Clock clock;
    private final ErrorTiming timing;
    private final CallErrors errors;
    private final Optional<MainCallError> planned;
    private final EffectComparison comparison;
    private final HandlingJudge judge;
    private @Nullable ErrorPath error;
    private boolean isRepeated;
    private boolean hasTestEnded;
    private boolean hasMethodEnded;

    private ErrorHandling(PlanSettings settings, Clock clock, Threads threads, Stepper stepper, Effects effects) {
        super(settings.get(PlanSettings.Option.MAIN).flatMap(MainNames::parse).orElse(new MainNames(List.of())), clock,
                threads, Calls.NONE);
        this.clock = clock;
        errors = effects.errors;
        planned = settings.get(PlanSettings.Option.ERROR).flatMap(MainCallError::parse);
        timing = new ErrorTiming(code, threads, clock, stepper, effects);
        comparison = new EffectComparison(
                settings.get(PlanSettings.Option.EFFECTS).flatMap(ExpectedEffects::parse).orElse(ExpectedEffects.NONE),
                code, clock, timing, operations);
        judge = new HandlingJudge(settings, code, threads, comparison);
    }

    /** Returns the search's part of a world; empty unless the plan asks for it. */
    public static Optional<ErrorHandling> of(PlanSettings settings, Clock clock, Threads threads, Stepper stepper,
            Effects effects) {
        return settings.get(PlanSettings.Option.ERROR)
                .map(_ -> new ErrorHandling(settings, clock, threads, stepper, effects));
    }

    @Override
    Optional<CallError> errorOf(IoCall io) {
        if (planned.filter(own -> !own.call().equals(io.call().word())).isPresent()
                || (isRepeated && errors.isEmpty())) {
            return Optional.empty();
        }
        boolean isBeforeError = error == null;
        Optional<CallError> result = super.errorOf(io);
        Runnable debugger = threads.world().stop;
        if (isBeforeError && result.isPresent() && debugger != null) {
            debugger.run(); // With the time of the error as detsim.stopAt, the run stops inside the failing call.
        }
        return result;
    }

    @Override
    Optional<CallError> take(IoCall io, Delegations.Origin origin) {
        if (planned.isEmpty()) {
            return super.take(io, origin);
        }
        return error == null ? first(io, origin) : later(error, origin.thread(), io, origin.stack());
    }

    private Optional<CallError> first(IoCall io, Delegations.Origin origin) {
        SimThread thread = origin.thread();
        OwnStack stack = origin.stack();
        var own = planned.orElseThrow();
        var fault = own.faultOf(io.call());
        if (calls.count(io.call(), stack) != own.number() || !calls.methodOf(stack).equals(own.method())
                || fault.isEmpty()) {
            return Optional.empty();
        }
        var path = pathOf(thread, io, stack);
        path.step = origin.step();
        error = path;
        Fault injected = errors.inject(fault.get(), thread.process.host().name(), thread);
        if (!own.isOnce()) {
            timing.endLater(injected, path, () -> goesOn(path));
        }
        if (judge.injected(path, calls.test()) || (!own.isOnce() && !path.isOfDriver())) {
            pauseTest(path);
        }
        return errors.take(io.call(), io.retryKey(), () -> true);
    }

    private ErrorPath pathOf(SimThread thread, IoCall io, OwnStack stack) {
        boolean isInLibraryThread = stack.own().isEmpty() && io.peer().isServer();
        var waiter = isInLibraryThread ? delegations.waiterFor(thread)
                : Optional.<SimThread>empty();
        var path = new ErrorPath(code, waiter.orElse(thread), io, planned.orElseThrow(),
                waiter.map(code::of).orElse(stack), clock);
        path.isDelegated = waiter.isPresent();
        path.isAsynchronous = isInLibraryThread;
        return path;
    }

    /** A client's thread retries on its own. Its error lasts while the main code waits for the result, or has left it to that thread. */
    private boolean goesOn(ErrorPath path) {
        if (path.isDelegated && path.isWaiting()) {
            pauseTest(path);
            return true;
        }
        return path.isUnnoticed() && comparison.isIncomplete();
    }

    private void pauseTest(ErrorPath path) {
        timing.pauseTest(path, () -> judge.listeners.look(path));
    }

    private Optional<CallError> later(ErrorPath path, SimThread thread, IoCall io, OwnStack stack) {
        isRepeated |= clock.now() - path.nanos < ErrorTiming.LASTING_NANOS && !path.hasReachedTest;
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
    public Optional<EffectSink> effectSink() {
        return Optional.of(() -> Optional.ofNullable(threads.running()).filter(_ -> !isOver)
                .map(thread -> comparison.request(delegations.of(thread, true))).orElse(_ -> {}));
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
        note(thread -> judge.listeners.accepts(thread, listener, delegations.of(thread, false).stack()));
    }

    @Override
    public void created(SimThread started) {
        super.created(started);
        if (error != null) {
            note(_ -> Optional.of(code.here()).filter(OwnStack::hasOnlyMain)
                    .ifPresent(stack -> judge.exceptions.threadStarts(started, stack)));
        }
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
        comparison.methodEnds();
    }

    /** The teardown of a class may close the pools, and so hide a connection that was never returned. */
    @Override
    public void testEnds() {
        hasTestEnded = true;
        timing.settle(judge.leaks.connections::check);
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
        judge.bodyEnds();
    }

    /** Also judges the run. */
    @Override
    public void end(@Nullable Throwable failure) {
        super.end(failure);
        RealMode.run(() -> judge.end(failure, calls.frequent()));
    }

    @Override
    public HandlingSurvey surveyed() {
        var sites = calls.sites(sample -> comparison.expectedAt(sample.step(), sample.nanos()));
        return new HandlingSurvey(sites, calls.costs(), judge.usual(), calls.outputs(),
                comparison.opaque(),
                Optional.ofNullable(error).filter(_ -> isOver).map(path -> judge.injection(path, isRepeated)));
    }

    /** Returns a run with the verdict of the plan's oracle in place of the test's own. A run without an error keeps its verdict. */
    public RunResult judged(RunResult run) {
        return planned.map(own -> judge.verdict(run, own)).orElse(run);
    }
}
