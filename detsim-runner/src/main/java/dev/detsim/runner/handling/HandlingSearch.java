package dev.detsim.runner.handling;

import dev.detsim.ErrorHandlingError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.MainCallError;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.handling.HandlingResults.Found;
import dev.detsim.runner.handling.HandlingResults.Gap;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.shard.Unit;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.StopReason;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Trial;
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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Searches the error handling of the main code with the tests of some subjects. An instance is used once, by one thread. */
public final class HandlingSearch {
    /** The number of cases that are chosen together, unless there are more workers. Their results count in that order. */
    private static final int BATCH = 32;
    /** Number of cases that may leave a thread in this JVM before the search ends. */
    private static final int MOST_LEFTOVERS = 5;
    /** The real time that a JVM may need for its first run of a service. It gets at most half of the budget. */
    private static final Duration WARM_UP = Duration.ofSeconds(60);

    private final Runs runs;
    private final Function<Subject, Trial> trials;
    private final Unit shard;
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
    private int cases;
    private int dropped;
    private int leftovers;

    /** Takes what the user should see before the search has ended. */
    public interface Listener {
        /** Takes the first strong finding of a place. */
        void found(Subject test, Found finding);

        /** Returns the command that repeats a plan. */
        String commandFor(Subject test, String plan);
    }

    private record Ran(Driver driver, int calls, RunPlan plan, RunResult run) {
    }

    /** Creates the search of one shard, which gets some of the places. */
    public HandlingSearch(Runs runs, Function<Subject, Trial> trials, Unit shard, Listener listener) {
        this.runs = runs;
        this.trials = trials;
        this.shard = shard;
        this.listener = listener;
        Duration rest = runs.deadline().remaining().minus(WARM_UP);
        warmUp = runs.deadline().reserving(Collections.max(List.of(rest, runs.deadline().share(2))));
    }

    /** Runs the search. While classes are left to list, they and the cases get half of the remaining time in turn. */
    public HandlingResults run(List<Subject> subjects) {
        subjects.forEach(own -> unlisted.add(new Driver(own, own, runs, trials, warmUp)));
        var classes = List.copyOf(unlisted);
        var _ = classes.getFirst().base(); // As any other search, it makes one run even if no time is left.
        while (!unlisted.isEmpty() && !isOver()) {
            for (var slice = half(); !unlisted.isEmpty() && !slice.isOver() && !isOver();) {
                list();
            }
            for (var slice = unlisted.isEmpty() ? Deadline.NONE : half(); agenda.size() > 0 && !slice.isOver()
                    && !isOver();) {
                runBatch();
            }
        }
        tests.stream().filter(Driver::hasRun).forEach(this::addIfUnusable);
        unlisted.forEach(whole -> addGap(Gap.UNLISTED, whole.subject.spoken()));
        long bases = Stream.concat(classes.stream(), tests.stream()).distinct().filter(Driver::hasRun).count();
        var seen = new TreeMap<Long, String>();
        stacks.forEach((id, stack) -> seen.put(id, stack.place()));
        return new HandlingResults(findings, seen, tried, cases + bases, cases, agenda.size() + dropped, gaps, handlers,
                outputs,
                leftovers >= MOST_LEFTOVERS ? StopReason.CUT_OFF : runs.coverage().status());
    }

    private void addIfUnusable(Driver test) {
        var base = test.base();
        if (base.cutOff().isPresent()) {
            addGap(Gap.SLOW, test.subject.spoken());
        } else if (base.escapes() || !base.passes()) {
            Gap failure = passedInClass.contains(test) ? Gap.FAILS_ALONE : Gap.FAILS;
            addGap(base.escapes() ? Gap.ESCAPES : failure, test.subject.spoken());
        }
    }

    private Deadline half() {
        return runs.deadline().reserving(runs.deadline().share(2));
    }

    private int limit() {
        return Math.ceilDiv(runs.trial().searches().limit(), shard.count());
    }

    private boolean isOver() {
        return cases >= limit() || leftovers >= MOST_LEFTOVERS || runs.isOver();
    }

    private int batchSize() {
        return Math.max(BATCH, runs.trial().plan().parallel());
    }

    /** Runs some classes without an error. A test that the end of its class's run has kept from starting runs alone. */
    private void list() {
        Deadline slice = half();
        var classes = unlisted.stream().limit(batchSize()).toList();
        var listed = new ConcurrentSkipListMap<Integer, Map<String, Driver>>();
        runs.forEachShowing(classes.size(), index -> {
            Driver whole = classes.get(index);
            var parts = new LinkedHashMap<String, Driver>();
            if (!whole.base().passes() || !whole.base().survey().sites().isEmpty()) {
                var drivers = new HashMap<Subject, Driver>();
                whole.subject.singleTests().forEach((id, test) -> parts.put(id,
                        drivers.computeIfAbsent(test, _ -> new Driver(whole.owner, test, runs, trials, warmUp))));
            }
            parts.forEach((id, test) -> {
                if (!whole.base().passes() && verdictOf(whole, id).isEmpty() && !isSlow(whole, id) && !slice.isOver()) {
                    var _ = test.base();
                }
            });
            listed.put(index, parts);
            return !slice.isOver();
        }, done -> showProgress(unlisted.size() - done));
        listed.forEach((index, parts) -> {
            unlisted.remove(classes.get(index));
            add(classes.get(index), parts);
        });
    }

    /** Returns whether a test has passed in the run of its class; empty if it has not ended there. */
    private static Optional<Boolean> verdictOf(Driver whole, String test) {
        return whole.base().verdicts().entrySet().stream().filter(each -> isIn(each.getKey(), test))
                .map(Map.Entry::getValue).reduce(Boolean::logicalAnd);
    }

    private static boolean isSlow(Driver whole, String test) {
        return whole.base().cutOff().filter(last -> isIn(last, test)).isPresent();
    }

    private static boolean isIn(String id, String test) {
        return id.equals(test) || id.startsWith(test + "/");
    }

    private void add(Driver whole, Map<String, Driver> parts) {
        var survey = whole.base().survey();
        survey.sites().forEach(site -> stackOf(site).addClass(whole));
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
                        .forEach(site -> stackOf(site).add(test, cost));
            } else if (test.hasRun()) {
                var own = test.base().survey();
                addCoverage(own);
                own.sites().forEach(
                        site -> stackOf(site).add(test, own.costs().values().stream().mapToLong(n -> n).sum()));
            } else if (!whole.base().passes()) {
                addGap(Gap.UNLISTED, test.subject.spoken());
            }
        });
    }

    private void addCoverage(HandlingSurvey survey) {
        outputs.addAll(survey.outputs());
        survey.opaque().forEach(call -> addGap(Gap.OPAQUE, call));
    }

    private CallStack stackOf(HandlingSurvey.Site site) {
        return stacks.computeIfAbsent(site.id(), _ -> {
            var stack = new CallStack(site);
            if (Math.floorMod(stack.place().hashCode(), shard.count()) == shard.index()) {
                agenda.add(stack);
            }
            return stack;
        });
    }

    private void runBatch() {
        var batch =
                Stream.generate(agenda::next).limit(Math.min(batchSize(), limit() - cases)).flatMap(Optional::stream)
                        .toList();
        var done = new ConcurrentSkipListMap<Integer, Optional<Ran>>();
        runs.forEachShowing(batch.size(), index -> {
            done.put(index, run(batch.get(index)));
            return true;
        }, _ -> showProgress(unlisted.size()));
        dropped += batch.size() - done.size();
        done.forEach((index, ran) -> ran.ifPresent(own -> add(batch.get(index), own)));
    }

    private static Optional<Ran> run(HandlingAgenda.Case chosen) {
        return chosen.stack().driver(chosen.test()).map(driver -> {
            var site = driver.site(chosen.stack().site.id()).orElseThrow();
            RunPlan plan = driver.plan(new MainCallError(site.call().word(), site.numbers().get(chosen.call()),
                    Location.method(site.place()), site.call().errors().get(chosen.error()), chosen.isOnce()),
                    site.effects().get(chosen.call()));
            return new Ran(driver, site.numbers().size(), plan, driver.run(plan));
        });
    }

    private void add(HandlingAgenda.Case chosen, Ran ran) {
        cases++;
        leftovers += ran.run.tainted() && runs.trial().settings().execution().forks().isEmpty() ? 1 : 0;
        var injection = ran.run.recording().evidence().handling().injection().filter(_ -> !Tally.hasFailed(ran.run));

        if (FailureKind.MISSED_PLACE.ended(ran.run)) {
            addGap(Gap.MISSED, chosen.stack().place() + " in " + ran.driver.subject.spoken());
        } else if (injection.isEmpty()) {
            addUnjudged(chosen, ran);
        } else {
            agenda.addAfter(chosen, ran.calls, injection.get());
            tried.add(chosen.stack().site.id());
            injection.get().handlers()
                    .forEach(frame -> handlers.add(frame.getClassName() + ":" + frame.getLineNumber()));
            injection.get().bugs().forEach(bug -> add(bug, ran));
        }
    }

    private void addUnjudged(HandlingAgenda.Case chosen, Ran ran) {
        String reason = Sweep.isStuck(ran.run) ? "it did not end; look for an endless loop" : Failure.headline(ran.run);
        String start = chosen.stack().place() + ": ";
        if (gaps.getOrDefault(Gap.UNJUDGED, Set.of()).stream().noneMatch(known -> known.startsWith(start))) {
            addGap(Gap.UNJUDGED, start + reason + "\n      reproduce: "
                    + listener.commandFor(ran.driver.subject, PlanText.of(ran.plan)));
        }
    }

    private void add(HandlingBug bug, Ran ran) {
        RunPlan failing =
                ran.plan.with(ran.plan.settings().with(Option.ORACLE, bug.oracle().word() + " in " + bug.method()));
        RunResult failed = ran.run.failedBy(new ErrorHandlingError(bug.message(), bug.place()));
        var found = new Found(bug, ran.driver.owner.id(), PlanText.of(failing, failed), 1);
        Found earlier = findings.get(bug.identity());
        findings.merge(bug.identity(), found, Found::plus);
        if (bug.isStrong() && (earlier == null || !earlier.bug().isStrong())) {
            listener.found(ran.driver.subject, found);
        }
    }

    private void addGap(Gap gap, String name) {
        gaps.computeIfAbsent(gap, _ -> new TreeSet<>()).add(name);
    }

    private void showProgress(int classes) {
        runs.trial()
                .print("detsim: error handling: %s, %s of %s tried, %s%s%s".formatted(Figures.count(cases, "case"),
                        Figures.count(tried.size()),
                        Figures.count(stacks.size(), "call stack"), Figures.count(findings.size(), "finding"),
                        classes == 0 ? "" : ", " + Figures.count(classes) + " of the test classes left to list",
                        runs.deadline().isSet()
                                ? ", about " + Progress.roughly(runs.deadline().remaining().toNanos()) + " left"
                                : ". detsim.budget limits the time"));
    }
}
