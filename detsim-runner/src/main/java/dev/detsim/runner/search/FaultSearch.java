package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Omissions;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.trial.UndisturbedRun;
import dev.detsim.runner.verdict.Check;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Runs a test without faults, and then once for each of its operations and each kind of fault. */
public final class FaultSearch implements CaseSearch {
    /** The schedule has no preemptions, so scheduling points in memory would only take time. */
    public static final SwitchRates FEW_POINTS = new SwitchRates(32, 0, 0);
    /** The index of the run without faults, which comes before all cases. */
    static final int BASE = -1;

    private final Runs runs;
    private final CaseRuns caseRuns;
    private final Searches searches;
    private final RunPlan base;
    private final Survey survey;
    private final List<String> omissions;
    private final FaultResults ofBase;
    private final FaultCases cases;
    private final List<RunPlan> ownStates;

    /** Runs the test to list its operations and the states of its own power failures. If it names no targets, its containers and stubs are the targets. */
    public FaultSearch(Runs runs) {
        this.runs = runs;
        searches = runs.trial().searches();
        caseRuns = new CaseRuns(runs, UndisturbedRun.baseOf(runs.trial(), FEW_POINTS));
        var plan = caseRuns.base().plan();
        var tree = new FaultTree(caseRuns, BASE, 0);
        var ran = tree.run(plan, List.of(), searches.faults() > 0);
        if (searches.faults() > 0 && ran.hasOnlyDependencies(!ran.survey().targets().isEmpty())) {
            plan = plan.with(plan.settings().targetingDependencies());
            ran = tree.run(plan, List.of(), true);
        }
        base = plan;
        survey = ran.survey();
        omissions = Omissions.lines(ran.counters());
        ofBase = tree.results();
        cases = new FaultCases(survey.targets(), searches.limit(), false);
        ownStates = DiskStates.alternatives(base, survey.powerFailures()).toList();
    }

    @Override
    public Check check() {
        return Check.FAULTS;
    }

    @Override
    public FaultResults baseResults() {
        return ofBase;
    }

    @Override
    public Optional<String> whyEmpty() {
        if (!ofBase.findings().isEmpty() || !cases.chosen().isEmpty()
                || (searches.diskStates() && !survey.powerFailures().isEmpty())) {
            return Optional.empty();
        }
        return Optional.of(searches.faults() == 0
                ? "the test has no power failure. Call powerOff on a node, or enumerate faults as well: faults,disk-states"
                : survey.targets().stream().allMatch(target -> target.role() == Survey.Role.STUBS)
                        ? "the test does not call sim.faults. Call it to name the nodes and the fault kinds"
                                + (survey.targets().isEmpty() ? ""
                                        : ". Calls to a stub get faults only if application code makes them")
                        : "no operation of the targets suits their fault kinds. Expected KILL or POWER_OFF, a RESET, RESET_ONE_WAY or"
                                + " SILENT_CONNECTION of a node that uses TCP, a DISK_ERROR of a node that uses files, an ERROR_REPLY to a plain HTTP/1.1 call, or a"
                                + " SLOW_STATEMENT of a database server");
    }

    /** Returns the number of parts, each of which {@link #run} gives to one worker. */
    public int parts() {
        return ofBase.findings().isEmpty() ? ownStates.size() + cases.chosen().size() : 0;
    }

    /** Runs every {@code step}-th part from {@code first} on. */
    @Override
    public FaultResults run(int first, int step) {
        int mostFailures = runs.trial().settings().overrides().failures().orElse(Integer.MAX_VALUE);
        int count = Math.ceilDiv(Math.max(0, parts() - first), step);
        var all = new AtomicReference<>(FaultResults.NONE);
        var failed = new AtomicInteger();
        var ran = new AtomicInteger();
        var clocks = runs.trial().around().clocks();
        long began = clocks.nanos();
        runs.forEach(count, index -> {
            var tree = runPart(first + index * step);
            ran.incrementAndGet();
            all.accumulateAndGet(tree.results(), FaultResults::plus);
            return !tree.isFatal() && failed.addAndGet(tree.results().findings().size()) < mostFailures;
        }, done -> "%s of %s, %s, %s failed%s".formatted(Figures.count(done), Figures.count(count, "case"),
                Figures.count(runs.count(), "run"),
                Figures.count(failed.get()), done == 0 ? ""
                        : ", about " + Progress.roughly(Math.min(runs.deadline().remaining().toNanos(),
                                (clocks.nanos() - began) / done * (count - done))) + " left"));
        runs.record().addProgress(Check.FAULTS, Math.max(1.0, ran.get()) / Math.max(1, count));
        return requireNonNull(all.get());
    }

    private FaultTree runPart(int part) {
        var tree = new FaultTree(caseRuns, part, searches.limit() / Math.max(1, cases.chosen().size()));
        if (part < ownStates.size()) {
            tree.visit(ownStates.get(part), List.of());
        } else {
            tree.inject(base, List.of(), cases.chosen().get(part - ownStates.size()));
        }
        return tree;
    }

    @Override
    public List<String> summary(FaultResults results) {
        return new FaultCoverage(survey, cases, searches, results, omissions, runs.wasStopped()).lines();
    }

    @Override
    public Stream<String> leftOut(FaultResults results) {
        return new FaultCoverage(survey, cases, searches, results, omissions, runs.wasStopped()).leftOut();
    }

    @Override
    public String name() {
        return "%d cases, %s".formatted(parts(), searches);
    }

    @Override
    public void repeat(FailingCases failed) {
        caseRuns.repeat(failed);
    }
}
