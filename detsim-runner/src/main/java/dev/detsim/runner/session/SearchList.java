package dev.detsim.runner.session;

import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.output.CheckReport;
import dev.detsim.runner.plan.Corpus;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.SeedRules;
import dev.detsim.runner.search.ConditionCheck;
import dev.detsim.runner.search.CorpusSearch;
import dev.detsim.runner.search.DataRaceSearch;
import dev.detsim.runner.search.DeterminismCheck;
import dev.detsim.runner.search.PlanReplay;
import dev.detsim.runner.search.ProofSearch;
import dev.detsim.runner.search.Search;
import dev.detsim.runner.search.SearchLoop;
import dev.detsim.runner.search.SeedSearch;
import dev.detsim.runner.search.ShardSeeds;
import dev.detsim.runner.search.ShardedSweep;
import dev.detsim.runner.search.exhaustive.CallSiteSearch;
import dev.detsim.runner.search.exhaustive.FaultSearch;
import dev.detsim.runner.search.exhaustive.ScheduleCheck;
import dev.detsim.runner.search.shard.Scheduler;
import dev.detsim.runner.search.shard.SearchFiles;
import dev.detsim.runner.search.shard.Unit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Turns a mode into its list of searches. */
record SearchList(Setup setup, Optional<Corpus> corpus, SeedRules rules, HandlingSearches handling) {
    List<Search> of(Mode mode) {
        return switch (mode) {
            case Mode.Sweep _ -> all(savedPlans(), false, SeedSearch.Source.OWN);
            case Mode.FixVerification _ when setup.earlier().isEmpty() -> of(new Mode.Sweep());
            case Mode.FixVerification _ -> {
                var proof = new ProofSearch(setup.earlier(), setup.planner(), trial(), setup.cases());
                yield all(Stream.concat(savedPlans(), Stream.of(proof)), false, proof);
            }
            // The merge step runs the searches that shards cannot share.
            case Mode.Shard own -> {
                var shard = new ShardSeeds(sharded(own.sharding()), unit(own, trial()), rules);
                yield Stream.concat(faults(true), Stream.of(shard)).toList();
            }
            case Mode.Merge merge -> all(savedPlans(), true, sharded(merge.sharding()));
            // A replay runs no search and no other plan.
            case Mode.SingleSeed _ -> replay(SeedSearch.Source.OWN).toList();
            case Mode.PlanReplay(Path file) -> {
                var plan = new PlanReplay(file, setup.planner());
                yield Stream.concat(Stream.of(plan), replay(plan)).toList();
            }
        };
    }

    private List<Search> all(Stream<Search> first, boolean isSharded, SeedSearch.Source source) {
        var seeds = new SeedSearch(source, rules);
        var schedules = trial().searches().schedules().<Search>map(time -> new ScheduleCheck(time, setup.cases()));
        var conditions = new ConditionCheck(seeds,
                trial().property().filter(_ -> trial().settings().overrides().sample().isEmpty()));
        return Stream
                .of(first, faults(isSharded), Stream.of(seeds), schedules.stream(), Stream.of(conditions),
                        repetitions(seeds))
                .<Search>flatMap(searches -> searches).toList();
    }

    private Stream<Search> replay(SeedSearch.Source source) {
        var seeds = new SeedSearch(source, rules);
        return Stream.concat(Stream.of(seeds), repetitions(seeds));
    }

    private Stream<Search> savedPlans() {
        return corpus.<Search>map(plans -> new CorpusSearch(plans, setup.planner())).stream();
    }

    /** Returns the searches that shards can share. The merge step runs the tests that no shard has had in the mode of a sweep. */
    private Stream<Search> faults(boolean isSharded) {
        var wanted = trial().searches();
        var searches = new ArrayList<Search>();
        var files = isSharded ? setup.searchFiles(List.of(trial().subject())) : Optional.<SearchFiles>empty();
        if (wanted.errorHandling() && !trial().isFlakySearch()) {
            searches.add(handling.searchOf(setup));
        }
        if (wanted.hasFaults()) {
            searches.add(new SearchLoop(Check.FAULTS, runs -> new FaultSearch(runs, setup.cases()), files));
        }
        if (wanted.callSites()) {
            searches.add(new SearchLoop(Check.CALL_SITES, runs -> new CallSiteSearch(runs, setup.cases()), files));
        }
        return searches.stream();
    }

    /** Returns the searches that repeat seeds in other JVMs. A single seed skips the advisory race search, to stay fast. */
    private Stream<Search> repetitions(SeedSearch seeds) {
        double checked = trial().settings().execution().check();
        var races = trial().races().mode();
        boolean detectsRaces =
                races == RaceRules.Mode.FAIL || (races == RaceRules.Mode.NOTICE && !trial().isSingleSeed());
        return Stream.concat(
                checked > 0 ? Stream.of(new DeterminismCheck(seeds, checked, CheckReport::of)) : Stream.empty(),
                detectsRaces ? Stream.of(new DataRaceSearch(seeds, races == RaceRules.Mode.FAIL)) : Stream.empty());
    }

    private ShardedSweep sharded(Mode.Sharding sharding) {
        return new ShardedSweep(trial(), sharding.count(), sharding.directory(), setup.triage().baseline());
    }

    /** Returns the shard that this job runs, or throws if neither the options nor a job scheduler name one. */
    static Unit unit(Mode.Shard mode, Trial trial) {
        int count = mode.sharding().count();
        var index = mode.index().isPresent() ? mode.index() : Scheduler.index(trial.around().environment());
        return new Unit(index.orElseThrow(() -> new IllegalArgumentException(
                """
                        detsim.shards is [%d], but this job has no shard number: expected a job scheduler to set one of %s. \
                        Otherwise set detsim.shard to a number from 0 to %d, or set detsim.shard=merge to report on all shards"""
                        .formatted(count, Scheduler.variables(), count - 1))),
                count);
    }

    private Trial trial() {
        return setup.trial();
    }
}
