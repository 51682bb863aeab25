package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Omission;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.run.Progress;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.search.Omissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Searches a long test with one fault at each distinct call stack. The stacks come from the run without faults, from seeds with random faults,
 * and from the cases themselves. A case keeps the faults before its call, and has none after it.
 */
public final class CallSiteSearch extends FaultCaseSearch {
    /** The first runs are seeds, because those find many bugs at once. */
    private static final int FIRST_SEEDS = 8;
    /** Those first seeds end sooner if they have taken this many steps. */
    private static final long FIRST_STEPS = 500_000;
    /** The least ratio of cases to later seeds, both in runs and in steps. Unlike CPU time, those are the same on every machine. */
    private static final int CASE_SHARE = 3;
    /** The size of the first batches, which show what a run costs. */
    private static final int FIRST_BATCH = 4;
    /** The number of runs that are chosen together, unless there are more workers. Their results count in that order, whichever ends first. */
    private static final int BATCH = 16;
    private static final String NO_CALL =
            "no call of the targets can get a fault. Expected a network or disk call between sim.faults and sim.heal,"
                    + " one of the kinds KILL, POWER_OFF, PAUSE, RESET, DISK_ERROR or DISK_STALL, and a quorum that holds without the node";
    private static final String FAILS_ANYWAY =
            "the test fails without an injected fault, so its call sites were not searched";

    private final CaseFiles files;
    private final Exploration exploration;
    private final RunPlan base;
    private final CaseRuns.Ran first;
    private final FaultResults ofBase;
    private Optional<Part> part = Optional.empty();

    /** Runs the test without faults. If it names no targets, its containers and stubs are the targets. */
    public CallSiteSearch(Runs runs, CaseFiles files) {
        super(runs, FaultSearch.FEW_POINTS.underFaults(true, true), "call sites");
        this.files = files;
        exploration = new Exploration(Exploration.Listing.CALL_SITES, 0, false, runs.trial().searches().errorReplies(),
                Optional.empty());
        var plan = caseRuns.base().plan();
        var own = caseRuns.run(plan, exploration, FaultSearch.BASE, CaseLabel.of(List.of()));
        boolean hasOnlyDependencies = own.hasOnlyDependencies(own.survey().callSites().hasTargets());
        base = hasOnlyDependencies ? plan.with(plan.settings().targetingDependencies()) : plan;
        first = hasOnlyDependencies ? caseRuns.run(base, exploration, FaultSearch.BASE, CaseLabel.of(List.of())) : own;
        ofBase = hasOnlyDependencies ? own.results().plus(first.results()) : own.results();
    }

    @Override
    FaultResults baseResults() {
        return ofBase;
    }

    /** Only a test that calls {@code sim.faults} has random faults, which may lead to other calls. */
    private boolean hasRandomFaults() {
        return first.survey().callSites().hasTargets() && !base.settings().targetsStubs();
    }

    @Override
    Optional<String> whyEmpty() {
        return !ofBase.findings().isEmpty() || hasRandomFaults() || !first.survey().callSites().sites().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the test does not call sim.faults, and its application calls no container or stub. Call sim.faults to name the nodes and the fault kinds");
    }

    @Override
    public List<Case> offer(Share share) {
        if (part.isEmpty() && ofBase.findings().isEmpty()) {
            part = Optional.of(new Part(share));
        }
        return part.map(Part::nextBatch).orElse(List.of());
    }

    @Override
    public String progress(int done) {
        return part.orElseThrow().progress();
    }

    @Override
    public FaultResults results() {
        return part.map(Part::results).orElse(FaultResults.NONE);
    }

    @Override
    public String brief(FaultResults own) {
        return brief("search by call site", own);
    }

    /** A run that has been chosen: a case, or else a seed. */
    private record Job(RunPlan plan, Optional<CallSiteAgenda.Case> chosen, int order) {
        CaseLabel label() {
            return chosen.map(CallSiteAgenda.Case::label).orElse(CaseLabel.SEED);
        }
    }

    /** The search of one shard. */
    private final class Part {
        private final Share share;
        private final int shard;
        private final int shards;
        private final CallSiteAgenda agenda;
        private final int seeds;
        /** The place of each call stack that a run has reached. */
        private final Map<Long, String> seen = new HashMap<>();
        private final Map<String, Long> passing = new HashMap<>();
        private final List<String> notJudged = new ArrayList<>();
        private final Set<Long> tried = new HashSet<>();
        private final Map<Integer, Long> down = new TreeMap<>();
        private FaultResults results = FaultResults.NONE;
        private int chosenSeeds;
        private int chosenCases;
        private int ranSeeds;
        private int ranCases;
        /** The restarts that have left the agenda, and have not run. */
        private int chosenRestarts;
        private long seedSteps;
        private long caseSteps;
        private int missed;
        private int deepest;

        Part(Share share) {
            this.share = share;
            shard = share.index();
            shards = share.count();
            seeds = hasRandomFaults() ? Math.ceilDiv(Math.max(0, runs.trial().plan().seeds().count() - shard), shards)
                    : 0;
            agenda = new CallSiteAgenda(base.key(), shard, shards);
            agenda.addBase(new Origin(base, hasFailed(first)), first.outcome().run());
            cover(first, CaseLabel.SEED);
        }

        List<Case> nextBatch() {
            int size = chosenSeeds + chosenCases < FIRST_SEEDS ? FIRST_BATCH : Math.max(BATCH, share.width());
            return Stream.generate(this::nextJob).limit(size).flatMap(Optional::stream).<Case>map(job -> () -> {
                var ran = caseRuns.run(job.plan, exploration, job.order, job.label());
                return () -> add(job, ran);
            }).toList();
        }

        FaultResults results() {
            runs.addProgress(ranCases, chosenCases + agenda.size());
            return results.plus(new FaultResults(RunCounts.NONE, ranCases, 0, 0, 0, Map.of(), Map.of(), Map.of()))
                    .covering(new CallSiteCoverage(Map.copyOf(seen), Set.copyOf(tried), agenda.sampled(), ranSeeds,
                            chosenCases - ranCases + agenda.size(), agenda.restarts() + chosenRestarts, missed,
                            deepest, down, List.copyOf(notJudged), Map.copyOf(passing)));
        }

        String progress() {
            return "%s, %s of %s tried, %s failed%s".formatted(Figures.count(runs.count(), "run"),
                    Figures.count(CallSiteCoverage.places(seen, tried)),
                    Figures.count(CallSiteCoverage.places(seen, seen.keySet()), "place"),
                    Figures.count(runs.failures()),
                    runs.deadline().isSet()
                            ? ", about " + Progress.roughly(runs.deadline().remaining().toNanos()) + " left"
                            : ", " + Figures.count(agenda.size(), "case") + " left. detsim.budget limits the time")
                    + Progress.slowCase(base.test());
        }

        /** The runs of the current batch count with the mean cost of their kind. */
        private boolean isSeedDue() {
            double perSeed = ranSeeds == 0 ? 0 : (double) seedSteps / ranSeeds;
            double perCase = ranCases == 0 ? perSeed : (double) caseSteps / ranCases;
            return chosenSeeds < seeds && ((chosenSeeds < FIRST_SEEDS && perSeed * chosenSeeds < FIRST_STEPS)
                    || CASE_SHARE * Math.max(perSeed, perCase) * chosenSeeds < perCase * chosenCases);
        }

        private Optional<Job> nextJob() {
            int order = shard + (chosenSeeds + chosenCases) * shards;
            boolean isSeedDue = isSeedDue();
            boolean isAtLimit = chosenCases >= share.limit();
            var chosen = isSeedDue || isAtLimit ? Optional.<CallSiteAgenda.Case>empty() : agenda.next();
            if (chosen.isPresent()) {
                chosenCases++;
                chosenRestarts += chosen.get().isRestart() ? 1 : 0;
                return Optional.of(new Job(chosen.get().plan(), chosen, order));
            }
            if (chosenSeeds == seeds || (isAtLimit && !isSeedDue)) {
                return Optional.empty();
            }
            var plan = runs.trial().plan();
            return Optional
                    .of(new Job(plan.options(plan.seeds().at(shard + chosenSeeds++ * shards)).plan(), chosen, order));
        }

        private void add(Job job, CaseRuns.Ran ran) {
            results = results.plus(ran.results());
            if (ran.outcome().kind() == RunOutcome.Kind.CUT_OFF) {
                ran.notJudged().ifPresent(notJudged::add);
                job.chosen.ifPresent(agenda::postponeRelatives);
                return; // Its case is still left.
            }
            cover(ran, job.label());
            if (job.chosen.isEmpty()) {
                ranSeeds++;
                seedSteps += ran.outcome().run().steps();
                agenda.addSeed(new Origin(job.plan, hasFailed(ran)), ran.outcome().run());
                return;
            }
            ranCases++;
            caseSteps += ran.outcome().run().steps();
            var survey = ran.survey().callSites();
            var chosen = job.chosen.get();
            chosenRestarts -= chosen.isRestart() ? 1 : 0;
            if (ran.results().runs().total() == 0 || (!chosen.isRestart() && survey.struck() != chosen.site())) {
                missed++;
            } else {
                if (!chosen.isRestart() && Omission.UNUSED_ERROR.subjects(ran.counters()).isEmpty()) {
                    tried.add(chosen.site());
                }
                deepest = Math.max(deepest, chosen.label().depth());
            }
            agenda.addCase(chosen, ran.outcome().run(), hasFailed(ran));
        }

        private void cover(CaseRuns.Ran ran, CaseLabel label) {
            if (ran.outcome().kind() == RunOutcome.Kind.PASSED && label.isSimple()) {
                FailureIdentity.loggedErrors(ran.outcome().run()).forEach(error -> passing.merge(error, 1L, Long::sum));
            }
            ran.survey().callSites().sites().forEach(site -> seen.putIfAbsent(site.id(), CallSiteAgenda.placeOf(site)));
            var counters = ran.outcome().run().counters();
            Omissions.mostDownIn(counters.keySet(), name -> counters.getOrDefault(name, 0L))
                    .forEach((targets, most) -> down.merge(targets, most, Math::max));
        }
    }

    private static boolean hasFailed(CaseRuns.Ran ran) {
        return ran.results().runs().count(RunOutcome.Kind.FAILED)
                + ran.results().runs().count(RunOutcome.Kind.KNOWN) > 0;
    }

    @Override
    Coverage summarize(FaultResults all) {
        if (all.cases() == 0 && all.sites().left() == 0 && all.findings().isEmpty() && !runs.wasStopped()) {
            return triedNothing(NO_CALL, all);
        }
        int limit = runs.trial().searches().limit();
        boolean isSearched = ofBase.findings().isEmpty();
        var findings = new FindingList(all);
        runs.record().findings().rank(Check.CALL_SITES, findings.leadingCases());
        findings.print(runs.trial(), !isSearched ? List.of(FAILS_ANYWAY)
                : Stream.concat(all.sites().lines(all, isOutOfTime(), limit).stream(), omissions(all).map("  "::concat))
                        .toList(),
                files);
        if (runs.coverage().status() == StopReason.COMPLETE && all.findings().isEmpty()
                && all.sites().tried().isEmpty()) {
            return runs.coverage(StopReason.NOT_RUN, "no case of the search by call site could inject its fault");
        }
        return coverage(all, !isSearched ? Stream.of(FAILS_ANYWAY)
                : Stream.concat(all.sites().leftOut(all, isOutOfTime(), limit), omissions(all)));
    }

    private boolean isOutOfTime() {
        return runs.wasStopped() && runs.deadline().isOver();
    }

    private Stream<String> omissions(FaultResults results) {
        return results.findings().isEmpty() ? Omissions.lines(first.counters()).stream() : Stream.empty();
    }

    @Override
    public String name() {
        return "%d call stacks without faults, %s".formatted(first.survey().callSites().sites().size(),
                runs.trial().searches());
    }
}
