package dev.detsim.runner.session;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.SurveyRequest;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.SharingSubject;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.launch.Interrupts;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.OrderedPool;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.search.exhaustive.Listing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The first seed of every plain class, and what follows from it: which classes need more seeds, in which order they get them, and which
 * have calls for the search of error handling.
 */
public final class SuiteSurvey {
    /** Runs with fewer steps are all equally cheap. */
    private static final long FEW_STEPS = 10_000;
    /** The usual number of cases for each call stack. */
    private static final int CASES_PER_STACK = 4;

    /** The seeds for the estimate ignore the weights, so they run only if a budget is so many times as long as the first seeds. */
    private static final int TIME_FOR_ESTIMATE = 10;

    private final SubjectRunner runner;
    private final Map<Subject, PendingSweep> sweeps = new ConcurrentHashMap<>();
    private final Map<Subject, SharedWorld> worlds = new ConcurrentHashMap<>();
    private final Map<Subject, SharedFailure> failures = new ConcurrentHashMap<>();
    /** The subjects that stand for the last classes of shared worlds. */
    private final Map<Subject, Subject> replacements = new HashMap<>();
    private final Map<Subject, Listing> listings = new ConcurrentHashMap<>();
    private final Map<Subject, Duration> times = new ConcurrentHashMap<>();

    /** A subject whose turn has come, and the seeds that it has had. */
    record Turn(Subject subject, Optional<PendingSweep> sweep, Optional<SharedFailure> failure) {
    }

    SuiteSurvey(SubjectRunner runner) {
        this.runner = runner;
    }

    /** Returns whether the options let classes share a world. Their own searches and failing data races need a world for each class. */
    private boolean allowsSharing() {
        var settings = runner.settings();
        return !settings.plainTests().strict() && settings.plainTests().flakySearch().isEmpty()
                && settings.overrides().searches().filter(Searches::hasAny).isEmpty()
                && settings.overrides().races().filter(RaceRules::canFailARun).isEmpty();
    }

    /**
     * Runs the first seed of each subject, several at a time, unless the options ask for something else than a sweep. Call it before the
     * first session. A subject's own session counts that seed, and reports any failure or error.
     *
     * @param groups the subjects that are to share a world, each group in its order
     */
    public void run(Supplier<List<Subject>> all, Supplier<List<List<SharingSubject>>> groups, Defaults defaults,
            BooleanSupplier isCanceled) {
        if (runner.settings().mode() instanceof Mode.Sweep) {
            try (var _ = Interrupts.suspend(); var _ = runner.status(() -> "listing the tests")) {
                run(all.get(), allowsSharing() ? groups.get() : List.of(), defaults, isCanceled);
            }
        }
    }

    /** Returns whether any subject has been surveyed. */
    public boolean hasRun() {
        return !times.isEmpty();
    }

    private void run(List<Subject> subjects, List<List<SharingSubject>> groups, Defaults defaults,
            BooleanSupplier isCanceled) {
        var tasks = new ArrayList<Runnable>();
        for (var group : groups) {
            var world = new SharedWorld(group, joint -> newSweep(joint, defaults, true), failures::put);
            group.forEach(member -> worlds.put(member, world));
            tasks.add(() -> survey(world, group, defaults, Deadline.NONE));
        }
        subjects.stream().filter(subject -> !worlds.containsKey(subject))
                .forEach(subject -> tasks.add(() -> survey(subject, defaults)));
        var clocks = runner.around().clocks();
        long start = clocks.nanos();
        try (var _ = runner.status(() -> "running each test once, for its first seed: %,d of %s done"
                .formatted(times.size(), Figures.count(subjects.size(), "class", "classes")))) {
            runAll(tasks, isCanceled);
        }
        var took = Duration.ofNanos(clocks.nanos() - start);
        boolean hasEstimate = subjects.size() > 1 && (!runner.hasBudget()
                || runner.resources().time().unspent().dividedBy(TIME_FOR_ESTIMATE).compareTo(took) > 0);
        if (hasEstimate) {
            runSecondSeeds(subjects, defaults, isCanceled);
        }
        plan(subjects, took, Duration.ofNanos(clocks.nanos() - start), hasEstimate);
    }

    /** A first seed mostly loads classes, so only a second one shows what the others cost. */
    private void runSecondSeeds(List<Subject> subjects, Defaults defaults, BooleanSupplier isCanceled) {
        var deadline = runner.hasBudget()
                ? Deadline.after(runner.resources().time().unspent(), runner.around().clocks()::nanos) : Deadline.NONE;
        var tasks = new ArrayList<Runnable>();
        subjects.stream().map(worlds::get).filter(world -> world != null && world.sweep().seedsLeft() > 0).distinct()
                .forEach(world -> tasks.add(() -> survey(world, world.members(), defaults, deadline)));
        subjects.stream().filter(subject -> sweeps.containsKey(subject) && sweeps.get(subject).seedsLeft() > 0)
                .forEach(subject -> tasks.add(() -> survey(subject, requireNonNull(sweeps.get(subject)), deadline)));
        try (var _ = runner.status(() -> "running the second seeds, to estimate the rest")) {
            runAll(tasks, isCanceled);
        }
    }

    private void runAll(List<Runnable> tasks, BooleanSupplier isCanceled) {
        try (var pool = new OrderedPool<>(tasks.size(), workers(), index -> {
            if (!isCanceled.getAsBoolean()) {
                tasks.get(index).run();
            }
            return index;
        })) {
            while (pool.advance()) {
                var _ = pool.next(Duration.ofDays(1));
            }
        }
    }

    /** Each run of a survey takes a forked JVM for itself. */
    private int workers() {
        var execution = runner.settings().execution();
        return execution.forks().orElse(execution.parallel().orElse(Runtime.getRuntime().availableProcessors()));
    }

    private PendingSweep newSweep(Subject subject, Defaults defaults, boolean isQuiet) {
        var overrides = runner.settings().overrides();
        var calls = overrides.searches().filter(Searches::errorHandling)
                .map(_ -> overrides.main().orElse(new MainNames(List.of())));
        return new PendingSweep(() -> runner.setUpAhead(subject, defaults), runner.resources().jvms(),
                Optional.of(new SurveyRequest(calls)),
                isQuiet ? Optional.empty() : Optional.of(runner.summary()::addFailureSoFar));
    }

    private void survey(Subject subject, Defaults defaults) {
        survey(subject, newSweep(subject, defaults, false), Deadline.NONE);
    }

    private void survey(Subject subject, PendingSweep sweep, Deadline deadline) {
        sweep.runBatch(deadline);
        sweeps.put(subject, sweep);
        note(subject, sweep.first(), sweep.calls(), sweep.first().warmTime());
    }

    private void survey(SharedWorld world, List<SharingSubject> group, Defaults defaults, Deadline deadline) {
        world.runBatch(deadline);
        var members = world.members();
        for (var member : group) {
            if (members.contains(member)) {
                note(member, world.seedsOf(member), world.callsOf(member), world.sweep().first().warmTime());
            } else {
                worlds.remove(member);
                survey(member, defaults);
            }
        }
    }

    private void note(Subject subject, FirstSeeds first, HandlingSurvey calls, Duration time) {
        times.put(subject, Duration.ofNanos(first.batches().stream().mapToLong(SweepResult.Cost::wallNanos).sum()));
        first.runs().stream().findFirst().ifPresent(run -> {
            runner.summary().addSurveyed(subject, run, first.runs().size());
            if (Sweep.hasEndedWell(run) && runner.searchesErrorHandling()) {
                listings.put(subject, Listing.of(calls, run, time));
            }
        });
    }

    /** Gives the time budget its claims, and prints the estimate. */
    private void plan(List<Subject> subjects, Duration took, Duration spent, boolean hasEstimate) {
        var claims = new LinkedHashMap<Subject, TimeBudget.Claim>();
        subjects.forEach(subject -> sweepOf(subject).ifPresent(sweep -> claims.put(keyOf(subject), sweep)));
        double search = searchNanos(subjects);
        if (runner.hasBudget()) {
            runner.resources().time().addSurveyed(claims, spent, search);
        }
        if (subjects.size() > 1) {
            runner.print(new SurveyLine(
                    subjects.stream().flatMap(subject -> sweepOf(subject).stream()).map(PendingSweep::first).toList(),
                    took, hasEstimate ? claims.values().stream().mapToDouble(TimeBudget.Claim::neededNanos).sum()
                            : Double.POSITIVE_INFINITY,
                    search)
                    .text(runner.hasBudget() ? Optional.of(runner.resources().time().unspent()) : Optional.empty()));
        }
    }

    /** A case runs the cheapest test that reaches its stack. The search of a class whose survey has failed can take any time. */
    private double searchNanos(List<Subject> subjects) {
        var cheapest = new HashMap<Long, Long>();
        listings.values().forEach(listing -> listing.calls().sites()
                .forEach(site -> cheapest.merge(site.id(), listing.timeOfCase(site).toNanos(), Math::min)));
        double unlisted = subjects.stream().filter(subject -> awaitsSearch(subject) && !listings.containsKey(subject))
                .mapToDouble(subject -> (double) timeAhead(subject).toNanos()).sum();
        return CASES_PER_STACK * (cheapest.values().stream().mapToDouble(nanos -> nanos).sum() + unlisted) / workers();
    }

    private Optional<PendingSweep> sweepOf(Subject subject) {
        return Optional.ofNullable(worlds.get(subject)).map(SharedWorld::sweep)
                .or(() -> Optional.ofNullable(sweeps.get(subject)));
    }

    /** A shared world has one claim on the time, under the name of its last class. */
    private Subject keyOf(Subject subject) {
        return Optional.ofNullable(worlds.get(subject)).<Subject>map(world -> world.members().getLast())
                .orElse(subject);
    }

    /**
     * Returns the place of a subject in the order of the sessions, as a number that is smaller for an earlier one. Classes with threads come
     * first, and cheap ones before others. Only a budget makes the order depend on real time.
     */
    public double rank(Subject subject) {
        return sweepOf(subject).filter(sweep -> !sweep.first().runs().isEmpty()).map(sweep -> {
            double cost = runner.hasBudget() ? Math.log10(1.0 + (double) sweep.first().warmTime().toNanos())
                    : Math.floor(Math.log10((double) Math.max(FEW_STEPS, sweep.first().runs().getFirst().steps())));
            return sweep.first().startsNoThread() ? 100 + cost : cost;
        }).orElse(0.0);
    }

    /** Returns whether the search of error handling may find a bug with a subject, whose verdict then has to wait for it. */
    public boolean awaitsSearch(Subject subject) {
        return runner.searchesErrorHandling() && times.containsKey(subject)
                && listingOf(subject).map(listing -> !listing.calls().sites().isEmpty()).orElse(true);
    }

    /** Returns the time of a subject's survey. */
    public Duration timeAhead(Subject subject) {
        return times.getOrDefault(subject, Duration.ZERO);
    }

    /** Returns the I/O calls of a subject; empty unless its first seed has passed. */
    Optional<Listing> listingOf(Subject subject) {
        return Optional.ofNullable(listings.get(subject));
    }

    /** Hands a subject's seeds over to its session. The first class of a shared world runs the other seeds of all. */
    Turn turnOf(Subject subject, BooleanSupplier isCanceled) {
        Optional.ofNullable(worlds.get(subject)).ifPresent(world -> finish(world, isCanceled));
        return new Turn(Objects.requireNonNullElse(replacements.remove(subject), subject),
                Optional.ofNullable(sweeps.remove(subject)), Optional.ofNullable(failures.remove(subject)));
    }

    private void finish(SharedWorld world, BooleanSupplier isCanceled) {
        var before = world.members();
        try (var _ = runner.status(() -> "%s and %s in one world: %s so far".formatted(before.getFirst().spoken(),
                Figures.count(before.size() - 1, "other class", "other classes"),
                Figures.count(world.sweep().first().runs().size(), "seed")))) {
            if (runner.hasBudget()) {
                runner.resources().time().spend(before.getLast(), 1,
                        time -> world.runRest(time.deadline(), isCanceled));
            } else {
                world.runRest(Deadline.NONE, isCanceled);
            }
        }
        before.forEach(worlds::remove);
        for (var member : world.members()) {
            var part = world.sweep().part(world.seedsOf(member));
            sweeps.put(member, part);
            replacements.put(member, world.subjectOf(member));
            runner.resources().time().addWaiting(member, part);
        }
    }
}
