package dev.detsim.runner.search.exhaustive;

import dev.detsim.RunResult;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.run.Overruns;
import dev.detsim.runner.run.Runs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A test or a class that drives the main code. It runs without an error when it is first needed. It is thread-safe. */
final class Driver {
    /** The virtual time that a case gets besides twice that of its test, so that ordinary timeouts and retries can end. One in the background gets it twice. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(150);
    /** The further time of a case with side effects, for which the service gets time to catch up. */
    private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(200);

    /** The subject of the build that has it. */
    final Subject owner;
    final Subject subject;
    private final Runs runs;
    private final Function<Subject, Trial> trials;
    /** No run without an error is cut off before this time, because the first runs of a JVM also load the frameworks. */
    private final Deadline warmUp;
    private final Map<MainCallError, List<String>> controls = new HashMap<>();
    private @Nullable Base base;
    /** The calls of a class in its first seed. */
    Optional<Listing> surveyed = Optional.empty();

    /** The run without an error. */
    record Base(Trial trial, RunOptions options, Listing listing, long nanos, boolean escapes) {
    }

    Driver(Subject owner, Subject subject, Runs runs, Function<Subject, Trial> trials, Deadline warmUp) {
        this.warmUp = warmUp;
        this.owner = owner;
        this.subject = subject;
        this.runs = runs;
        this.trials = trials;
    }

    synchronized Base base() {
        if (base == null) {
            Trial trial = trials.apply(subject);
            RunOptions usual = UndisturbedRun.baseOf(trial, FaultSearch.FEW_POINTS);
            var settings = usual.plan().settings().without(Option.SYMPTOMS).without(Option.STRICT).without(Option.RACES)
                    .with(Option.ERROR, MainCallError.NONE).with(Option.EFFECTS, ExpectedEffects.NONE.toString())
                    .with(Option.MAIN, trial.settings().overrides().main().map(MainNames::toString).orElse(""));
            RunOptions options =
                    usual.planned(usual.plan().with(settings).limited(usual.plan().timeLimit().plus(EXTRA_TIME)))
                            .racing(RaceRules.OFF);
            long start = trial.around().clocks().nanos();
            RunResult raw = runs.probe(trial,
                    Overruns.limitedListing(options, runs.deadline(), warmUp.remaining(), subject.equals(owner)));
            base = new Base(trial, options, Listing.of(raw.recording().evidence().handling(), raw,
                    Duration.ofNanos(trial.around().clocks().nanos() - start)), raw.nanos(),
                    raw.counters().keySet().stream().anyMatch(name -> name.startsWith(CounterNames.ESCAPES)));
        }
        return base;
    }

    /** Returns the calls that a survey has listed, or else those of its own run. */
    Listing listing() {
        return surveyed.orElseGet(() -> base().listing);
    }

    /** Returns whether {@link #base} has been called. */
    synchronized boolean hasRun() {
        return base != null;
    }

    /** Returns its own calls at a stack; empty if it does not reach that stack, or cannot get errors. */
    Optional<HandlingSurvey.Site> site(long id) {
        return base().listing.calls().sites().stream().filter(site -> site.id() == id && isUsable()).findFirst();
    }

    /** Returns whether it can get errors. */
    boolean isUsable() {
        return base().listing.passes() && !base().escapes;
    }

    /** Returns the plan of a case, given the text of its expected effects. A call in the background first gets its control run. */
    RunPlan plan(MainCallError error, String effects, boolean isInBackground) {
        var usual = new ArrayList<>(base().listing.calls().usual());
        if (isInBackground) {
            usual.addAll(backgroundWorkAt(error.control()));
        }
        return plan(error, effects, usual, isInBackground);
    }

    private RunPlan plan(MainCallError error, String effects, List<String> usual, boolean isInBackground) {
        Base own = base();
        RunPlan plan = own.options.plan();
        plan = plan.with(plan.settings().with(Option.ERROR, error.toString()).with(Option.EFFECTS, effects)
                .with(Option.USUAL, String.join(",", usual)));
        var limit = Collections.min(List.of(plan.timeLimit(), Duration.ofNanos(2 * own.nanos)))
                .plus(EXTRA_TIME.multipliedBy(isInBackground ? 2 : 1));
        return plan.limited(hasEffects(plan) ? limit.plus(TIME_TO_CATCH_UP) : limit);
    }

    /** Returns the keys of the work that goes on after a call if that call succeeds, and the test is paused there. */
    private synchronized List<String> backgroundWorkAt(MainCallError control) {
        return controls.computeIfAbsent(control,
                _ -> run(plan(control, ExpectedEffects.NONE.toString(), base().listing.calls().usual(), true))
                        .recording().evidence().handling().usual());
    }

    private static boolean hasEffects(RunPlan plan) {
        return !plan.settings().get(Option.EFFECTS).equals(Optional.of(ExpectedEffects.NONE.toString()));
    }

    /** Runs such a plan. */
    RunResult run(RunPlan plan) {
        Base own = base();
        return runs.probe(own.trial,
                Overruns.limitedCase(own.options.planned(plan), own.listing.time(), hasEffects(plan)));
    }
}
