package dev.detsim.runner.search.exhaustive;

import dev.detsim.ErrorHandlingError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Progress;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.search.CaseSearch;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.search.exhaustive.HandlingResults.Found;
import dev.detsim.runner.search.exhaustive.HandlingResults.Gap;
import dev.detsim.runner.sweep.FailureKind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches the error handling of the main code with the tests of some subjects. A shard gets some of the places. */
public final class HandlingSearch implements CaseSearch<HandlingResults> {
    /** The number of cases that are chosen together, unless there are more workers. Their results count in that order. */
    private static final int BATCH = 32;
    /** The size of the first batch. Later ones double, so that an early finding does not wait for many other cases. */
    private static final int FIRST_BATCH = 4;
    /** The real time that a JVM may need for its first run of a service. It gets at most half of the budget. */
    private static final Duration WARM_UP = Duration.ofSeconds(60);

    private final Runs runs;
    private final Function<Subject, Trial> trials;
    private final Listener listener;
    private final Deadline warmUp;
    private final HandlingAgenda agenda = new HandlingAgenda();
    private final Deque<Driver> unlisted = new ArrayDeque<>();
    private final List<Driver> tests = new ArrayList<>();
    private final Set<Driver> passedInClass = new HashSet<>();
    private final Map<Long, CallStack> stacks = new HashMap<>();
    private final Map<String, Found> findings = new TreeMap<>();
    private final Set<Long> tried = new TreeSet<>();
    private final Map<Gap, Set<String>> gaps = new TreeMap<>();
    private final Set<String> handlers = new TreeSet<>();
    private final Set<String> outputs = new TreeSet<>();
    private final Set<Driver> seenAlone = new HashSet<>();
    /** The number of classes whose first seed is their run without an error. */
    private int surveys;
    private int cases;
    /** The cases that have left the agenda, and have not run. */
    private int dropped;
    private boolean isListing;
    /** The real time at which the first case could start. */
    private long casesStart;
    /** The end of the turn of the listing, or of the cases. */
    private @Nullable Deadline turn;

    /** Takes the findings, which belong to the sessions of their tests. */
    public interface Listener {
        /** Returns whether the user wants to know of a bug. */
        boolean counts(Bug.Handling bug);

        /** Returns whether the baseline excuses a bug. */
        boolean isKnown(Bug.Handling bug);

        /** Prints the results of all jobs, and states what they cover, given how their runs have ended. */
        Coverage report(HandlingResults results, Coverage ofRuns);

        /** Takes the first failure at a place. */
        void found(Subject test, Found finding);

        /** Returns the command that repeats a plan. */
        String commandFor(Subject test, String plan);
    }

    private record Ran(Driver driver, int calls, RunPlan plan, RunResult run) {
    }

    /** Creates the search of some subjects. It runs those without an error that no survey has listed. */
    public HandlingSearch(Runs runs, List<Subject> subjects, Function<Subject, Trial> trials, Listener listener,
            Function<Subject, Optional<Listing>> survey) {
        this.runs = runs;
        this.trials = trials;
        this.listener = listener;
        Duration rest = runs.deadline().remaining().minus(WARM_UP);
        warmUp = runs.deadline().reserving(Collections.max(List.of(rest, runs.deadline().share(2))));
        for (Subject own : subjects) {
            var whole = new Driver(own, own, runs, trials, warmUp);
            whole.surveyed = survey.apply(own);
            unlisted.add(whole);
            surveys += whole.surveyed.isPresent() ? 1 : 0;
        }
    }

    /** While classes are left to list, they and the cases get half of the remaining time in turn. */
    @Override
    public List<Case> offer(Share share) {
        if (turn == null) {
            var surveyed = unlisted.stream().filter(whole -> whole.surveyed.isPresent()).toList();
            surveyed.forEach(whole -> list(whole, Deadline.NONE, share).run());
            if (surveyed.isEmpty()) {
                var _ = unlisted.getFirst().base(); // As any other search, it makes one run even if no time is left.
            }
            casesStart = runs.trial().around().clocks().nanos();
        }
        if (turn == null || turn.isOver() || (isListing ? unlisted.isEmpty() : agenda.size() == 0)) {
            isListing = !unlisted.isEmpty() && (!isListing || agenda.size() == 0);
            turn = half();
        }
        int size = Math.max(BATCH, share.width());
        if (cases >= share.limit()) {
            return List.of();
        } else if (isListing) {
            Deadline slice = half();
            Driver first = unlisted.getFirst();
            return unlisted.stream().limit(size)
                    .<Case>map(whole -> () -> whole == first || !slice.isOver() ? list(whole, slice, share) : () -> {})
                    .toList();
        }
        var batch = Stream.generate(agenda::next)
                .limit(Math.min(Math.clamp(cases, FIRST_BATCH, size), share.limit() - cases)).flatMap(Optional::stream)
                .toList();
        dropped += batch.size();
        return batch.stream().<Case>map(chosen -> () -> {
            var ran = run(chosen);
            return () -> {
                dropped--;
                ran.ifPresent(own -> add(chosen, own, share));
            };
        }).toList();
    }

    @Override
    public HandlingResults results() {
        tests.stream().filter(Driver::hasRun).forEach(this::addIfUnusable);
        unlisted.forEach(whole -> addGap(Gap.UNLISTED, whole.subject.spoken()));
        var seen = new TreeMap<Long, String>();
        stacks.values().stream().filter(stack -> !stack.isOnlyInSeed())
                .forEach(stack -> seen.put(stack.site.id(), stack.place()));
        return new HandlingResults(findings, seen, tried, runs.count() + surveys, cases, agenda.size() + dropped, gaps,
                handlers,
                outputs);
    }

    @Override
    public HandlingResults sum(HandlingResults one, HandlingResults other) {
        return one.plus(other);
    }

    @Override
    public String name() {
        var trial = runs.trial();
        return "limit:%d, detsim.main=%s".formatted(trial.searches().limit(),
                trial.settings().overrides().main().map(MainNames::toString).orElse(""));
    }

    @Override
    public String brief(HandlingResults own) {
        return "this shard's part of the search: %s, %s".formatted(Figures.count(own.cases(), "case"),
                Figures.count(own.findings().size(), "finding"));
    }

    @Override
    public Coverage conclude(HandlingResults all) {
        return listener.report(all, runs.coverage());
    }

    private void addIfUnusable(Driver test) {
        var base = test.base();
        base.listing().calls().opaque().forEach(call -> addGap(Gap.OPAQUE, call));
        if (base.listing().cutOff().isPresent()) {
            addGap(Gap.SLOW, test.subject.spoken());
        } else if (!test.isUsable()) {
            Gap failure = passedInClass.contains(test) ? Gap.FAILS_ALONE : Gap.FAILS;
            addGap(base.escapes() ? Gap.ESCAPES : failure, test.subject.spoken());
        }
    }

    private Deadline half() {
        return runs.deadline().reserving(runs.deadline().share(2));
    }

    /** Runs a class without an error. A test that the end of its class's run has kept from starting runs alone. */
    private Runnable list(Driver whole, Deadline slice, Share share) {
        var parts = new LinkedHashMap<String, Driver>();
        if (!whole.listing().passes() || !whole.listing().calls().sites().isEmpty()) {
            var drivers = new HashMap<Subject, Driver>();
            whole.subject.singleTests().forEach((id, test) -> parts.put(id,
                    drivers.computeIfAbsent(test, _ -> new Driver(whole.owner, test, runs, trials, warmUp))));
        }
        parts.forEach((id, test) -> {
            if (!whole.listing().passes() && verdictOf(whole, id).isEmpty() && !isSlow(whole, id) && !slice.isOver()) {
                var _ = test.base();
            }
        });
        return () -> {
            unlisted.remove(whole);
            add(whole, parts, share);
        };
    }

    /** Returns whether a test has passed in the run of its class; empty if it has not ended there. */
    private static Optional<Boolean> verdictOf(Driver whole, String test) {
        return whole.listing().verdicts().entrySet().stream().filter(each -> isIn(each.getKey(), test))
                .map(Map.Entry::getValue).reduce(Boolean::logicalAnd);
    }

    private static boolean isSlow(Driver whole, String test) {
        return whole.listing().cutOff().filter(last -> isIn(last, test)).isPresent();
    }

    private static boolean isIn(String id, String test) {
        return id.equals(test) || id.startsWith(test + "/");
    }

    private void add(Driver whole, Map<String, Driver> parts, Share share) {
        var survey = whole.listing().calls();
        survey.sites().forEach(site -> stackOf(site, share).addClass(whole));
        addCoverage(survey);
        tests.addAll(parts.isEmpty() ? List.of(whole) : parts.values());
        parts.forEach((id, test) -> {
            var verdict = verdictOf(whole, id);
            if (isSlow(whole, id)) {
                addGap(Gap.SLOW, test.subject.spoken());
            } else if (verdict.equals(Optional.of(false))) {
                addGap(Gap.FAILS, test.subject.spoken());
            } else if (verdict.isPresent()) {
                passedInClass.add(test);
                long cost = survey.costs().entrySet().stream().filter(each -> TestIndex.areRelated(each.getKey(), id))
                        .mapToLong(Map.Entry::getValue).sum();
                survey.sites().stream()
                        .filter(site -> site.tests().stream()
                                .anyMatch(ran -> ran.isEmpty() || TestIndex.areRelated(ran, id)))
                        .forEach(site -> stackOf(site, share).add(test, cost));
            } else if (test.hasRun()) {
                var own = test.listing().calls();
                addCoverage(own);
                own.sites().forEach(
                        site -> stackOf(site, share).add(test, own.costs().values().stream().mapToLong(n -> n).sum()));
            } else if (!whole.listing().passes()) {
                addGap(Gap.UNLISTED, test.subject.spoken());
            }
        });
    }

    private void addCoverage(HandlingSurvey survey) {
        outputs.addAll(survey.outputs());
        survey.opaque().forEach(call -> addGap(Gap.OPAQUE, call));
    }

    private CallStack stackOf(HandlingSurvey.Site site, Share share) {
        return stacks.computeIfAbsent(site.id(), _ -> {
            var stack = new CallStack(site);
            if (Math.floorMod(stack.place().hashCode(), share.count()) == share.index()) {
                agenda.add(stack);
            }
            return stack;
        });
    }

    private static Optional<Ran> run(HandlingAgenda.Case chosen) {
        return chosen.stack().driver(chosen.test()).map(driver -> {
            var site = driver.site(chosen.stack().site.id()).orElseThrow();
            RunPlan plan = driver.plan(new MainCallError(site.call().word(), site.numbers().get(chosen.call()),
                    Location.method(site.place()), site.call().faults().get(chosen.error()), chosen.isOnce()),
                    site.effects().get(chosen.call()), site.isInBackground());
            return new Ran(driver, site.numbers().size(), plan, driver.run(plan));
        });
    }

    /**
     * The run before a case has another schedule than the seed, and can reach further places. After side effects, it also waits for background
     * work, whose stacks may end at a known place.
     */
    private void addLateCalls(Driver test, Share share) {
        if (surveys > 0 && seenAlone.add(test)) {
            var known = stacks.values().stream().map(CallStack::place).collect(Collectors.toSet());
            var own = test.base().listing().calls();
            boolean hasWaited = own.sites().stream().flatMap(site -> site.effects().stream())
                    .anyMatch(effects -> !effects.equals(ExpectedEffects.NONE.toString()));
            own.sites().stream().filter(site -> hasWaited ? !stacks.containsKey(site.id())
                    : !known.contains(new CallStack(site).place())).forEach(
                            site -> stackOf(site, share).add(test,
                                    own.costs().values().stream().mapToLong(n -> n).sum()));
        }
    }

    private void add(HandlingAgenda.Case chosen, Ran ran, Share share) {
        cases++;
        var injection = ran.run.recording().evidence().handling().injection().filter(_ -> !Tally.hasFailed(ran.run));

        if (FailureKind.MISSED_PLACE.ended(ran.run)) {
            addGap(Gap.MISSED, chosen.stack().place() + " in " + ran.driver.subject.spoken());
        } else if (injection.isEmpty()) {
            addUnjudged(chosen, ran);
        } else {
            agenda.addAfter(chosen, ran.calls, injection.get());
            addLateCalls(ran.driver, share);
            tried.add(chosen.stack().site.id());
            injection.get().handlers()
                    .forEach(frame -> handlers.add(frame.getClassName() + ":" + frame.getLineNumber()));
            injection.get().bugs().forEach(bug -> add(bug, ran));
        }
    }

    private void addUnjudged(HandlingAgenda.Case chosen, Ran ran) {
        String reason = Sweep.isStuck(ran.run) ? "it did not end; look for an endless loop" : Failure.headline(ran.run);
        String start = chosen.stack().place() + ": ";
        if (Sweep.isStuck(ran.run)) {
            runs.addCutOff("the case with " + chosen.stack().place() + " did not end");
        }
        if (gaps.getOrDefault(Gap.UNJUDGED, Set.of()).stream().noneMatch(known -> known.startsWith(start))) {
            addGap(Gap.UNJUDGED, start + reason + "\n      reproduce: "
                    + listener.commandFor(ran.driver.subject, PlanText.of(ran.plan)));
        }
    }

    private void add(HandlingBug bug, Ran ran) {
        RunPlan failing =
                ran.plan.with(ran.plan.settings().with(Option.ORACLE, bug.oracle().word() + " in " + bug.method()));
        var found = new Found(runs.identity().of(bug), ran.driver.owner.id(),
                PlanText.of(failing, ran.run.failedBy(new ErrorHandlingError(bug))), 1);
        // A bug that the user ignores must not displace another one at its place, nor a known one another in its class.
        String key = found.bug().identity() + (listener.counts(found.bug()) ? "" : " ignored")
                + (bug.isOfClass() && listener.isKnown(found.bug()) ? " known" : "");
        Found earlier = findings.get(key);
        findings.merge(key, found, Found::plus);
        if (bug.isFailure() && (earlier == null || !earlier.bug().details().isFailure())) {
            listener.found(ran.driver.subject, found);
        }
    }

    private void addGap(Gap gap, String name) {
        gaps.computeIfAbsent(gap, _ -> new TreeSet<>()).add(name);
    }

    @Override
    public String progress(int done) {
        int classes = unlisted.size() - (isListing ? done : 0);
        return "%s, %s of %s tried, %s%s%s".formatted(Figures.count(cases + (isListing ? 0 : done), "case"),
                Figures.count(tried.size()),
                Figures.count(stacks.size(), "call stack"), Figures.count(findings.size(), "finding"),
                classes == 0 ? "" : ", " + Figures.count(classes) + " of the test classes left to list",
                timeLeft(isListing ? 0 : done));
    }

    /** A case can add further ones to the agenda, so the time for those that are known is a lower bound. */
    private String timeLeft(int done) {
        long ran = (long) cases + done;
        long known = Math.min(agenda.size() + dropped - done, runs.trial().searches().limit() - ran);
        long nanos = ran == 0 ? 0 : (runs.trial().around().clocks().nanos() - casesStart) / ran * known;
        if (runs.deadline().isSet() && (ran == 0 || runs.deadline().remaining().toNanos() < nanos)) {
            return ", about " + Progress.roughly(runs.deadline().remaining().toNanos()) + " left";
        }
        return (ran == 0 ? "" : ", at least " + Progress.roughly(nanos) + " left")
                + (runs.deadline().isSet() ? "" : ". detsim.budget limits the time");
    }
}
