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
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the oracles of a run, and turns what they find into its verdict. Use it in real mode. */
final class HandlingJudge {
    final LeakOracle leaks;
    final ListenerOracle listeners;
    final ExceptionOracle exceptions;
    final RetryOracle retries;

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

    HandlingJudge(PlanSettings settings, MainCode code, Threads threads, EffectComparison comparison) {
        this.comparison = comparison;
        this.code = code;
        this.threads = threads;
        leaks = new LeakOracle(code);
        listeners = new ListenerOracle(code);
        exceptions = new ExceptionOracle(code);
        retries = new RetryOracle(code);
        oracle = settings.get(PlanSettings.Option.ORACLE);
        expected = Set.copyOf(List.of(settings.get(PlanSettings.Option.USUAL).orElse("").split(",")));
    }

    /** Notes the error, and returns whether its thread serves a port. */
    boolean injected(ErrorPath path, String runningTest) {
        comparison.injected(path, new Verdicts(path, expected));
        error = path;
        latest = path;
        test = runningTest;
        leaks.injected(path);
        exceptions.injected();
        return listeners.watch(path);
    }

    /** Notes that a lasting error hits another call. */
    @SuppressWarnings("ReferenceEquality")
    void failsAgain(ErrorPath again) {
        if (error != null && again.thread == error.thread && !error.hasReachedTest && !error.hasReachedFramework) {
            latest = again;
            leaks.injected(again);
        }
    }

    /** Notes that a thread enters a handler. */
    void caught(SimThread thread, Throwable thrown) {
        Stream.of(error, latest).filter(Objects::nonNull).distinct().forEach(path -> path.caught(thread, thrown));
    }

    /** Notes the failure of a test. */
    void failed(SimThread thread, Throwable failure) {
        exceptions.add(thread, failure);
        if (error != null && error.hasCaused(failure)) {
            error.hasReachedTest = true;
        } else if (error != null) {
            error.mayBeReportedBy(failure);
        }
        firstFailure = firstFailure == null ? failure : firstFailure;
    }

    /** Returns whether it pays to wait for the program to close something. */
    boolean hasOpenResources() {
        return firstFailure != null ? leaks.hasSuspects()
                : leaks.keys().map(Verdicts::hash).anyMatch(key -> !expected.contains(key));
    }

    void bodyEnds() {
        hasBodyEnded = true;
    }

    /** Asks the oracles, given the run's failure and the keys of its frequent calls. */
    void end(@Nullable Throwable failure, Stream<String> frequent) {
        ErrorPath path = error;
        if (path == null) {
            usual = Stream
                    .of(leaks.keys(), exceptions.keys(), frequent,
                            comparison.shapes())
                    .flatMap(keys -> keys).map(Verdicts::hash).distinct().sorted().toList();
            return;
        }
        var verdicts = new Verdicts(path, expected);
        var outcome = new OutcomeOracle(code, path, verdicts);
        listeners.judge(path, verdicts);
        exceptions.judge(path, verdicts);
        retries.judge(path, hasPassed(), verdicts);
        boolean hangs = failure instanceof DeadlockError || failure instanceof TimeLimitError;
        if (hangs) {
            comparison.hangs();
        }
        comparison.judge(verdicts);
        // A process that has exited has closed everything.
        if (hasBodyEnded || hangs) {
            ErrorPath last = requireNonNull(latest);
            last.hasReachedTest |= path.hasReachedTest;
            last.isUncaught |= path.isUncaught;
            last.isInFuture |= path.isInFuture;
            leaks.judge(last, hasPassed(), verdicts.of(last));
        }
        if (firstFailure != null) {
            outcome.judgeFailure(firstFailure);
        }
        outcome.judgeSilence(hasPassed());
        if (hangs || firstFailure != null) {
            threads.list().stream().filter(thread -> thread.deadline() == Long.MAX_VALUE).map(code::of)
                    .filter(OwnStack::isDriver).forEach(outcome::judgeWait);
        }
        bugs = verdicts.bugs();
        all = verdicts.all();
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
                || run.counters().containsKey(CounterNames.AGENT_FAILED)) {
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
                run.recording().showing(Symptoms.NONE), run.counters(), run.leftovers(), run.races(), tests, List.of());
    }

    /** Prefers the bug in the method that the plan names. That method may have been renamed, so any other of its oracle counts too. */
    private Optional<HandlingBug> bugOf(String wanted) {
        return all.stream().filter(bug -> wanted.startsWith(bug.oracle().word() + " in "))
                .min(Comparator.comparing(bug -> !wanted.endsWith(" in " + bug.method())));
    }
}
