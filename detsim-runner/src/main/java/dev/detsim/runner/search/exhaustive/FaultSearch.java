package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.run.Progress;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.search.Omissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Runs a test without faults, and then once for each of its operations and each kind of fault. */
public final class FaultSearch extends FaultCaseSearch {
    /** The schedule has no preemptions, so scheduling points in memory would only take time. */
    public static final SwitchRates FEW_POINTS = new SwitchRates(32, 0, 0);
    /** The index of the run without faults, which comes before all cases. */
    static final int BASE = -1;

    private final CaseFiles files;
    private final Searches searches;
    private final RunPlan base;
    private final Survey survey;
    private final List<String> omissions;
    private final FaultResults ofBase;
    private final FaultCases cases;
    private final List<RunPlan> ownStates;
    private FaultResults results = FaultResults.NONE;
    /** The number of this job's parts; negative until they are offered. */
    private int offered = -1;
    private int taken;
    private long began;

    /** Runs the test to list its operations and the states of its own power failures. If it names no targets, its containers and stubs are the targets. */
    public FaultSearch(Runs runs, CaseFiles files) {
        super(runs, FEW_POINTS, "faults or disk states");
        this.files = files;
        searches = runs.trial().searches();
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
    FaultResults baseResults() {
        return ofBase;
    }

    @Override
    Optional<String> whyEmpty() {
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
                                + " SILENT_CONNECTION of a node that uses TCP, a DISK_ERROR of a node that uses files, an ERROR_REPLY to a plain HTTP/1.1 or gRPC call, or a"
                                + " SLOW_STATEMENT of a database server");
    }

    /** Returns the number of parts, each of which goes to one worker. */
    private int parts() {
        return ofBase.findings().isEmpty() ? ownStates.size() + cases.chosen().size() : 0;
    }

    @Override
    public List<Case> offer(Share share) {
        if (offered >= 0) {
            return List.of();
        }
        began = runs.trial().around().clocks().nanos();
        offered = Math.ceilDiv(Math.max(0, parts() - share.index()), share.count());
        return IntStream.range(0, offered).<Case>mapToObj(index -> () -> {
            var found = runPart(share.index() + index * share.count()).results();
            return () -> {
                taken++;
                results = results.plus(found);
            };
        }).toList();
    }

    @Override
    public String progress(int done) {
        long spent = runs.trial().around().clocks().nanos() - began;
        return "%s of %s, %s, %s failed%s".formatted(Figures.count(done), Figures.count(offered, "case"),
                Figures.count(runs.count(), "run"), Figures.count(runs.failures()), done == 0 ? ""
                        : ", about " + Progress.roughly(
                                Math.min(runs.deadline().remaining().toNanos(), spent / done * (offered - done)))
                                + " left");
    }

    @Override
    public FaultResults results() {
        runs.addProgress(taken, offered);
        return results;
    }

    @Override
    public String brief(FaultResults own) {
        return brief("fault search", own);
    }

    @Override
    Coverage summarize(FaultResults all) {
        var covered = new FaultCoverage(survey, cases, searches, all, omissions, runs.wasStopped());
        runs.trial().say(String.join("\n", covered.lines()));
        FailingCases.describe(all.inOrder(), files).forEach(runs.trial()::print);
        return coverage(all, covered.leftOut());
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
    public String name() {
        return "%d cases, %s".formatted(parts(), searches);
    }
}
