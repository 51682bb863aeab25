package dev.detsim.runner.session;

import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.search.FaultSearch;
import dev.detsim.runner.search.Finding;
import dev.detsim.runner.search.FindingGroup;
import dev.detsim.runner.search.ScheduleSearch;
import dev.detsim.runner.search.Workers;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.shard.SearchShards;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.Planner;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** The exhaustive searches of one test. Faults are enumerated before the seeds, and schedules after them. */
final class SearchRun {

    private final Planner planner;
    private final Trial trial;
    private final Resources resources;
    private final Predicate<Tally> enough;
    private final Searches searches;

    SearchRun(Planner planner, Trial trial, Resources resources, Predicate<Tally> enough) {
        this.planner = planner;
        this.trial = trial;
        this.resources = resources;
        this.enough = enough;
        searches = trial.searches();
    }

    /** Runs the searches around the seeds, and stops at the first of them that fails. */
    Verdicts around(Supplier<Verdicts> seeds) {
        var verdicts = (searches.hasFaults() ? withWorkers(this::faults) : Optional.<Verdicts>empty()).orElseGet(seeds);
        // A shard does not know whether the seeds have passed, so the merge step searches the schedules.
        if (!verdicts.hasPassed() || trial.settings().mode() instanceof Mode.Shard) {
            return verdicts;
        }
        return searches.schedules().flatMap(time -> withWorkers(workers -> schedules(workers, time))).orElse(verdicts);
    }

    private Optional<Verdicts> withWorkers(Function<Workers, Optional<Verdicts>> search) {
        var forks = trial.forks(resources.jvms());
        try {
            var none = new Tally();
            return search.apply(new Workers(trial, forks.<SeedRunner>map(fork -> fork).orElse(trial.around().runner()),
                    () -> enough.test(none)));
        } finally {
            forks.ifPresent(Forks::close);
        }
    }

    private Optional<Verdicts> faults(Workers workers) {
        var search = new FaultSearch(workers, searches);
        if (search.baseResults().aborted() > 0) {
            trial.print("detsim: warning: %s: nothing was enumerated, because an assumption fails with the first seed"
                    .formatted(trial.subject().spoken()));
            return Optional.empty();
        }
        var whyEmpty = search.whyEmpty();
        if (whyEmpty.isPresent()) {
            return nothingToEnumerate(whyEmpty.get());
        }
        int most = trial.settings().overrides().failures().orElse(Integer.MAX_VALUE);
        var name = "%d cases, %s".formatted(search.parts(), searches);
        var mode = trial.settings().mode();
        var results = switch (mode) {
            case Mode.Shard own ->
                search.run(Shards.own(own, trial.around().environment()).index(), own.sharding().count(), most);
            case Mode.Merge merge -> files(merge.sharding()).read(name);
            default -> search.run(0, 1, most);
        };
        if (workers.isCanceled()) {
            return Optional.of(Verdicts.NONE
                    .with(new TestOutcome.Aborted(new TestAbortedException("canceled during the fault search"))));
        }
        if (mode instanceof Mode.Shard own) {
            files(own.sharding()).write(Shards.own(own, trial.around().environment()).index(), name, results);
            print(List
                    .of("this shard's part of the fault search: %s, %s".formatted(Figures.count(results.runs(), "run"),
                            results.findings().isEmpty() ? "all pass" : "some failed")));
            return Optional.empty();
        }
        var all = search.baseResults().plus(results);
        print(search.summary(all));
        return report(all.inOrder());
    }

    private SearchShards files(Mode.Sharding sharding) {
        return new SearchShards(new Results(sharding.directory().toString(), trial.subject()), sharding.count());
    }

    /** An option applies to all tests of a build, so it cannot expect each of them to have faults. */
    private Optional<Verdicts> nothingToEnumerate(String reason) {
        if (trial.settings().overrides().searches().isEmpty()) {
            throw new IllegalArgumentException("@Simulation asks to enumerate faults or disk states, but " + reason);
        }
        trial.print(
                "detsim: warning: %s: nothing was enumerated, because %s".formatted(trial.subject().spoken(), reason));
        return Optional.empty();
    }

    private Optional<Verdicts> schedules(Workers workers, Duration time) {
        resources.results().started(trial.subject());
        var result = new ScheduleSearch(workers, time).run();
        print(result.lines());
        if (result.finding().isEmpty()) {
            resources.results().searched();
        }
        return report(result.finding().stream().toList());
    }

    /** Lists the groups of failures, and reports the first in full. */
    private Optional<Verdicts> report(List<Finding> findings) {
        if (findings.isEmpty()) {
            return Optional.empty();
        }
        var groups = FindingGroup.of(findings);
        var plans = IntStream.range(0, groups.size()).mapToObj(index -> save(groups.get(index).first(), index + 1))
                .toList();
        IntStream.range(0, groups.size()).forEach(index -> trial.print(groups.get(index).text(plans.get(index))));
        var found = planner.trial(trial.settings().replaying(plans.getFirst()), trial.around()).asFound();
        var notReplayed = new AssertionFailedError(
                ("the plan [%s] failed in the search, but not when it was replayed: %s. Run with"
                        + " -Ddetsim.check=all to find the source of nondeterminism")
                        .formatted(plans.getFirst(), findings.getFirst().headline()));
        return Optional.of(new SweepRun(found, resources, enough).confirm(notReplayed).verdicts());
    }

    private Path save(Finding finding, int number) {
        var file = trial.around().replays().path(trial.subject(), trial.plan().seeds().at(0))
                .map(stem -> stem + "-case-" + number + ".plan")
                .orElseGet(() -> new PlanFile().name());
        PlanFile.write(file, finding.plan());
        return Path.of(file);
    }

    private void print(List<String> lines) {
        trial.print("detsim: %s: %s".formatted(trial.subject().spoken(), String.join("\n", lines)));
    }
}
