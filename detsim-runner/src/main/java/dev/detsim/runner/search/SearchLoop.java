package dev.detsim.runner.search;

import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.search.shard.SearchFiles;
import dev.detsim.runner.search.shard.Unit;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs a {@link CaseSearch}: all of it, a shard's part, or the merge of those parts. It stops at the deadline, after {@code detsim.failures}
 * failing runs, and after a run that has harmed this JVM.
 *
 * @param shards the files of the shards; empty if this job runs all cases
 */
public record SearchLoop(Check check, Function<Runs, CaseSearch<?>> search,
        Optional<SearchFiles> shards) implements Search {
    @Override
    public Coverage run(Runs runs) {
        var own = search.apply(runs);
        return own.start().orElseGet(() -> run(own, runs));
    }

    private <R extends Record> Coverage run(CaseSearch<R> own, Runs runs) {
        if (shards.isEmpty()) {
            return own.conclude(runCases(own, runs, new Unit(0, 1)));
        }
        var files = shards.get();
        if (files.own().isEmpty()) {
            return own.conclude(merge(own, runs, files));
        }
        R results = runCases(own, runs, files.own().get());
        var coverage = runs.coverage();
        if (coverage.status() != StopReason.CANCELED) {
            files.write(new SearchFiles.Part(own.name(), results, runs.failures(), coverage,
                    Set.copyOf(runs.context().counted()), runs.record().known(check)));
        }
        say(runs, own.brief(results));
        return coverage;
    }

    private <R extends Record> R runCases(CaseSearch<R> own, Runs runs, Unit unit) {
        var trial = runs.trial();
        var share = new CaseSearch.Share(unit.index(), unit.count(),
                Math.ceilDiv(trial.searches().limit(), unit.count()), trial.plan().parallel());
        int mostFailures = trial.settings().overrides().failures().orElse(Integer.MAX_VALUE);
        BooleanSupplier mayContinue = () -> !runs.isHarmed() && runs.failures() < mostFailures;
        for (var batch = own.offer(share); !batch.isEmpty() && mayContinue.getAsBoolean()
                && !runs.isOver(); batch = own.offer(share)) {
            var cases = batch;
            var results = new ConcurrentSkipListMap<Integer, Runnable>();
            runs.forEach(cases.size(), index -> {
                results.put(index, cases.get(index).run());
                return mayContinue.getAsBoolean();
            }, done -> say(runs, own.progress(done)));
            results.values().forEach(Runnable::run);
        }
        return own.results();
    }

    @SuppressWarnings("unchecked") // The name of a part identifies its search.
    private <R extends Record> R merge(CaseSearch<R> own, Runs runs, SearchFiles files) {
        var parts = files.read(check, own.name());
        for (var part : parts) {
            runs.addShard(part.coverage());
            runs.context().counted().addAll(part.counted());
            part.known().forEach((known, times) -> runs.record().add(check, known, times));
        }
        R all = parts.stream().map(part -> (R) part.results()).reduce(own::sum).orElseThrow();
        own.repeat(all);
        return all;
    }

    private void say(Runs runs, String text) {
        if (check.has(Check.Trait.SPANS_CLASSES)) {
            runs.trial().print("detsim: " + check + ": " + text);
        } else {
            runs.trial().say(text);
        }
    }
}
