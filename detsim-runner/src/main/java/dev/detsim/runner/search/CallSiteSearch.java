package dev.detsim.runner.search;

import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Omission;
import dev.detsim.runner.executor.RunOutcome;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.Omissions;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.trial.UndisturbedRun;
import dev.detsim.runner.verdict.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/**
 * Searches a long test with one fault at each distinct call stack. The stacks come from the run without faults, from seeds with random faults,
 * and from the cases themselves. A case keeps the faults before its call, and has none after it.
 */
public final class CallSiteSearch implements CaseSearch {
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

    private final Runs runs;
    private final CaseRuns caseRuns;
    private final Exploration exploration;
    private final RunPlan base;
    private final CaseRuns.Ran first;
    private final FaultResults ofBase;

    /** Runs the test without faults. If it names no targets, its containers and stubs are the targets. */
    public CallSiteSearch(Runs runs) {
        this.runs = runs;
        caseRuns =
                new CaseRuns(runs, UndisturbedRun.baseOf(runs.trial(), FaultSearch.FEW_POINTS.underFaults(true, true)));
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
    public Check check() {
        return Check.CALL_SITES;
    }

    @Override
    public FaultResults baseResults() {
        return ofBase;
    }

    /** Only a test that calls {@code sim.faults} has random faults, which may lead to other calls. */
    private boolean hasRandomFaults() {
        return first.survey().callSites().hasTargets() && !base.settings().targetsStubs();
    }

    @Override
    public Optional<String> whyEmpty() {
        return !ofBase.findings().isEmpty() || hasRandomFaults() || !first.survey().callSites().sites().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the test does not call sim.faults, and its application calls no container or stub. Call sim.faults to name the nodes and the fault kinds");
    }

    @Override
    public Optional<String> whyEmpty(FaultResults all) {
        return all.cases() > 0 || all.sites().left() > 0 || !all.findings().isEmpty() ? Optional.empty()
                : Optional.of(
                        "no call of the targets can get a fault. Expected a network or disk call between sim.faults and sim.heal,"
                                + " one of the kinds KILL, POWER_OFF, PAUSE, RESET, DISK_ERROR or DISK_STALL, and a quorum that holds without the node");
    }

    @Override
    public FaultResults run(int shard, int shards) {
        return ofBase.findings().isEmpty() ? new Part(shard, shards).run() : FaultResults.NONE;
    }

    /** A run that has been chosen: a case, or else a seed. */
    private record Job(RunPlan plan, Optional<CallSiteAgenda.Case> chosen, int order) {
        CaseLabel label() {
            return chosen.map(CallSiteAgenda.Case::label).orElse(CaseLabel.SEED);
        }
    }

    /** The search of one shard. */
    private final class Part {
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
        private boolean isFatal;

        Part(int shard, int shards) {
            this.shard = shard;
            this.shards = shards;
            seeds = hasRandomFaults() ? Math.ceilDiv(Math.max(0, runs.trial().plan().seeds().count() - shard), shards)
                    : 0;
            agenda = new CallSiteAgenda(base.key(), shard, shards);
            agenda.addBase(new Origin(base, hasFailed(first)), first.outcome().run());
            cover(first, CaseLabel.SEED);
        }

        FaultResults run() {
            for (var batch = nextBatch(); !batch.isEmpty() && !isFatal && !hasEnoughFailures(0)
                    && !runs.isOver(); batch = nextBatch()) {
                run(batch);
            }
            runs.record().addProgress(check(), Math.max(1.0, ranCases) / Math.max(1, chosenCases + agenda.size()));
            return results.plus(new FaultResults(RunCounts.NONE, ranCases, 0, 0, 0, Map.of(), Map.of(), Map.of()))
                    .covering(
                            new CallSiteCoverage(Map.copyOf(seen), Set.copyOf(tried), agenda.sampled(), ranSeeds,
                                    chosenCases - ranCases + agenda.size(), agenda.restarts() + chosenRestarts, missed,
                                    deepest, down, List.copyOf(notJudged), Map.copyOf(passing)));
        }

        private boolean hasEnoughFailures(int more) {
            return results.runs().count(RunOutcome.Kind.FAILED) + more >= runs.trial().settings().overrides().failures()
                    .orElse(Integer.MAX_VALUE);
        }

        private List<Job> nextBatch() {
            int size = chosenSeeds + chosenCases < FIRST_SEEDS ? FIRST_BATCH
                    : Math.max(BATCH, runs.trial().plan().parallel());
            return Stream.generate(this::nextJob).limit(size)
                    .flatMap(Optional::stream).toList();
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
            boolean isAtLimit = chosenCases >= Math.ceilDiv(runs.trial().searches().limit(), shards);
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

        private void run(List<Job> batch) {
            var done = new ConcurrentSkipListMap<Integer, CaseRuns.Ran>();
            runs.forEach(batch.size(), index -> {
                Job job = batch.get(index);
                var ran = caseRuns.run(job.plan, exploration, job.order, job.label());
                done.put(index, ran);
                return !ran.isFatal() && !hasEnoughFailures(
                        (int) done.values().stream().filter(each -> !each.results().findings().isEmpty()).count());
            }, _ -> "%s, %s of %s tried, %s failed%s".formatted(Figures.count(runs.count(), "run"),
                    Figures.count(CallSiteCoverage.places(seen, tried)),
                    Figures.count(CallSiteCoverage.places(seen, seen.keySet()), "place"),
                    Figures.count(results.runs().count(RunOutcome.Kind.FAILED)),
                    runs.deadline().isSet()
                            ? ", about " + Progress.roughly(runs.deadline().remaining().toNanos()) + " left"
                            : ", " + Figures.count(agenda.size(), "case") + " left. detsim.budget limits the time")
                    + Progress.slowCase(base.test()));
            done.forEach((index, ran) -> add(batch.get(index), ran));
        }

        private void add(Job job, CaseRuns.Ran ran) {
            results = results.plus(ran.results());
            isFatal |= ran.isFatal();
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
    public List<String> summary(FaultResults results) {
        if (!ofBase.findings().isEmpty()) {
            return List.of("the test fails without an injected fault, so its call sites were not searched");
        }
        return Stream.concat(results.sites().lines(results, isOutOfTime(), runs.trial().searches().limit()).stream(),
                omissions(results).map("  "::concat)).toList();
    }

    @Override
    public Stream<String> leftOut(FaultResults results) {
        return !ofBase.findings().isEmpty() ? summary(results).stream() : Stream.concat(
                results.sites().leftOut(results, isOutOfTime(), runs.trial().searches().limit()), omissions(results));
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

    @Override
    public void repeat(FailingCases failed) {
        caseRuns.repeat(failed);
    }
}
