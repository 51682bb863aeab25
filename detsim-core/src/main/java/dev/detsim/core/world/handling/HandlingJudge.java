package dev.detsim.core.world.handling;

import static java.util.Objects.requireNonNull;

import dev.detsim.DeadlockError;
import dev.detsim.ErrorHandlingError;
import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.StuckError;
import dev.detsim.TimeLimitError;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.symptoms.Exceptions;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the oracles of a run, and turns what they find into its verdict. Use it in real mode. */
final class HandlingJudge {
    final TestCalls tests;
    final LeakOracle leaks;
    final WorkWatch watch;
    final CrashOracle crashes;
    final RetryOracle retries;
    final HangOracle hangs;
    final InterruptOracle interrupts;
    final LaterExceptions later;

    private final MainCode code;
    private final Threads threads;
    private final EffectComparison comparison;
    private final Optional<String> oracle;
    private final Set<String> expected;
    private @Nullable ErrorPath error;
    /** The latest failed call of the error's thread. Its exception is the one that leaves a retry loop. */
    private @Nullable ErrorPath latest;
    /** The ID of the test during which the error was injected. */
    private String test = "";
    private @Nullable Throwable firstFailure;
    private boolean hasBodyEnded;
    private List<String> usual = List.of();
    private List<HandlingBug> bugs = List.of();
    /** The same with the bugs that may be consequences of others. */
    private List<HandlingBug> all = List.of();

    HandlingJudge(PlanSettings settings, MainCode code, Threads threads, EffectComparison comparison,
            WorkWatch watch) {
        this.watch = watch;
        this.comparison = comparison;
        this.code = code;
        this.threads = threads;
        oracle = settings.get(PlanSettings.Option.ORACLE);
        expected = Set.copyOf(List.of(settings.get(PlanSettings.Option.USUAL).orElse("").split(",")));
        tests = new TestCalls(code);
        leaks = new LeakOracle(code, threads, tests, this::isUsual);
        crashes = new CrashOracle(code);
        retries = new RetryOracle(code, tests);
        hangs = new HangOracle(code);
        interrupts = new InterruptOracle(code);
        later = new LaterExceptions(code, tests, this::isUsual);
    }

    /** Returns whether the test shows something without a fault. */
    boolean isUsual(String key) {
        return expected.contains(Verdicts.hash(key));
    }

    /** Returns whether the work that makes the plan's call goes on without a fault. A saved finding of stopped work says so too. */
    boolean expectsWork() {
        return isUsual(BackgroundWork.WAITS) || isUsual(BackgroundWork.RECURS)
                || Stream.of(HandlingOracle.LISTENER, HandlingOracle.THREAD)
                        .anyMatch(stop -> oracle.filter(own -> own.startsWith(stop.word() + " ")).isPresent());
    }

    /** Notes the error. */
    void injected(ErrorPath path, String runningTest) {
        comparison.injected(path, new Verdicts(path, expected));
        error = path;
        latest = path;
        test = runningTest;
        crashes.injected();
        leaks.resources.fails(path);
        if (path.planned.error() == CallError.INTERRUPT) {
            interrupts.interrupted(path.thread);
        }
    }

    /** Notes that a lasting error hits another call. */
    @SuppressWarnings("ReferenceEquality")
    void failsAgain(ErrorPath again) {
        leaks.resources.fails(again);
        if (error != null && again.thread == error.thread && !error.hasReachedFramework && !error.hasReachedTest) {
            latest = again;
        }
    }

    /** Returns whether a thread is making the database raise the error. */
    @SuppressWarnings("ReferenceEquality")
    boolean isRaising(SimThread thread) {
        return error != null && error.isRaising && error.thread == thread;
    }

    /** Notes that a thread enters a handler. */
    void caught(SimThread thread, Throwable thrown) {
        if (error == null || isRaising(thread)) {
            return;
        }
        later.caught(thread, thrown, error);
        Stream.of(error, latest).filter(Objects::nonNull).distinct().forEach(path -> path.caught(thread, thrown));
        if (error.planned.error() == CallError.INTERRUPT && code.here().entry().isEmpty()) {
            interrupts.got(thrown);
        }
    }

    /** Notes that a method of the tests gets an exception. */
    void isTold(Throwable thrown) {
        if (error != null && !error.hasReachedCallback && error.hasCaused(thrown)) {
            error.hasReachedCallback = code.here().main().isEmpty();
        }
    }

    /** Notes that an exception ends a test, a task or a thread. */
    void leavesCall(SimThread thread, Throwable thrown) {
        if (error != null) {
            later.leaves(thread, thrown, error);
        }
    }

    /** Notes the failure of a test. */
    void failed(SimThread thread, Throwable failure) {
        crashes.add(thread, failure);
        interrupts.got(failure);
        leavesCall(thread, failure);
        if (error != null && error.hasCaused(failure)) {
            error.hasReachedTest = true;
        } else if (error != null) {
            error.mayBeReportedBy(failure);
        }
        firstFailure = firstFailure == null ? failure : firstFailure;
    }

    /** Returns whether it pays to wait for the program to close something. */
    boolean hasOpenResources() {
        return error == null ? !leaks.resources.list().isEmpty()
                : !leaks.candidates(lastFailure(), firstFailure == null).isEmpty();
    }

    /** Returns the latest call that has failed, with what has become of the error. */
    private ErrorPath lastFailure() {
        ErrorPath first = requireNonNull(error);
        ErrorPath last = requireNonNull(latest);
        last.hasReachedTest |= first.hasReachedTest;
        last.isUncaught |= first.isUncaught;
        last.isInFuture |= first.isInFuture;
        return last;
    }

    /** Looks for leaks, and returns whether it pays to wait for idle threads to end. */
    boolean bodyEnds() {
        hasBodyEnded = true;
        return error != null && leaks.look(lastFailure(), hasPassed());
    }

    /** Describes a run without a fault, given the keys of its frequent calls. */
    void endWithoutFault(Stream<String> frequent) {
        comparison.undecided.forEach(Runnable::run);
        usual = Stream.of(leaks.keys(), crashes.keys(), later.keys(), frequent, comparison.shapes())
                .flatMap(keys -> keys).map(Verdicts::hash).distinct().sorted().toList();
    }

    /** Asks the oracles, given the run's failure. */
    void end(ErrorPath path, @Nullable Throwable failure) {
        var verdicts = new Verdicts(path, expected);
        BooleanSupplier isKept = () -> new Reachability(threads).leadsTo(tests.held(path), path::is);
        var outcome = new OutcomeOracle(code, path, isKept, verdicts);
        watch.work().filter(BackgroundWork::hasStopped)
                .ifPresent(own -> new StopOracle(own, this::isUsual, path, verdicts)
                        .judge(path.hasOwnHandler || path.hasReachedCallback || refusesCalls()));
        crashes.judge(path, verdicts);
        retries.judge(path, hasPassed(), verdicts);
        interrupts.judge(path, verdicts);
        boolean isHung = failure instanceof DeadlockError || failure instanceof TimeLimitError;
        if (isHung) {
            if (!path.planned.error().isDelay()) { // A caller that still waits for its peer has been told nothing.
                comparison.hangs();
            }
            var _ = leaks.look(lastFailure(), false);
        }
        comparison.judge(verdicts);
        leaks.judge(lastFailure(), verdicts.of(lastFailure()));
        if (firstFailure != null) {
            outcome.judgeFailure(firstFailure);
        } else if (hasPassed()) {
            outcome.judgeSilence();
        }
        if (isHung || firstFailure != null) {
            threads.list().forEach(
                    thread -> hangs.judge(thread, path, path.hasReachedCaller() || path.hasReachedCallback, verdicts));
        }
        bugs = verdicts.bugs();
        all = verdicts.all();
    }

    /** Returns whether the main code has thrown the test's failure on purpose, as a service does that has noted its own stop. */
    private boolean refusesCalls() {
        return firstFailure != null && code.of(firstFailure).isInMain() && !Exceptions.isAccidental(firstFailure);
    }

    private boolean hasPassed() {
        return hasBodyEnded && firstFailure == null;
    }

    /** Returns what a run without an error has shown. */
    List<String> usual() {
        return usual;
    }

    HandlingSurvey.Injection injection(ErrorPath path, boolean isRepeated) {
        // Whether a caller learns of an error that a background thread has kept depends on the calls that the test makes next.
        boolean isAbsorbed =
                (hasPassed() && !path.hasReachedTest) || (!path.isOfDriver() && path.absorber().isPresent());
        return new HandlingSurvey.Injection(isRepeated, isAbsorbed, List.copyOf(path.reached), bugs);
    }

    /** Replaces the failures of a run. One that the simulation could not finish keeps its own. */
    RunResult verdict(RunResult run, MainCallError planned) {
        if (run.failure().filter(thrown -> thrown instanceof EscapeError || thrown instanceof StuckError).isPresent()
                || run.status() == RunStatus.AGENT_FAILED) {
            return run;
        }
        Optional<Throwable> failure = error == null
                ? Optional.of(new MissedPlace("the plan has the error [" + planned
                        + "], but the run never made that call. Run the search again"))
                : oracle.flatMap(this::bugOf).map(ErrorHandlingError::new);
        var tests = new LinkedHashMap<>(run.tests());
        tests.replaceAll((id, own) -> new RunResult.Verdict(failure.filter(_ -> error != null && id.equals(test)),
                own.about(), Optional.empty()));
        return new RunResult(run.seed(), failure, run.steps(), run.nanos(), run.hash(),
                run.recording().showing(Symptoms.NONE), run.counters(), run.leftovers(), run.races(), tests, List.of(),
                run.status());
    }

    /** Prefers the bug in the method that the plan names. That method may have been renamed, so any other of its oracle counts too. */
    private Optional<HandlingBug> bugOf(String wanted) {
        return all.stream().filter(bug -> wanted.startsWith(bug.oracle().word() + " in "))
                .min(Comparator.comparing(bug -> !wanted.endsWith(" in " + bug.method())));
    }
}
