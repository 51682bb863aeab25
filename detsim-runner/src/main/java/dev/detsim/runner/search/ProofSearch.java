package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.Build;
import dev.detsim.runner.jvm.launch.ProofLedger;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.SeedRules;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.run.Tally;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Repeats the seeds and plans that failed before a fix. They may pass only because the changed code takes another course, so it also
 * chooses new seeds for the {@link SeedSearch}.
 */
public final class ProofSearch implements Search, SeedSearch.Source {
    private final List<Before> earlier;
    private final Planner planner;
    private final Trial trial;
    private final CaseFiles files;
    private boolean isAborted;
    /** Whether a test of a plain class no longer completes any of the seeds that failed it. */
    private boolean hasAbortedTest;
    /** Whether all earlier failures have run again. */
    private boolean hasRepeated;
    private boolean hasConcluded;
    private Optional<SweepResult> newSeeds = Optional.empty();

    /** Creates the search for at least one earlier result. */
    public ProofSearch(List<Before> earlier, Planner planner, Trial trial, CaseFiles files) {
        this.earlier = earlier;
        this.planner = planner;
        this.trial = trial;
        this.files = files;
    }

    @Override
    public Check check() {
        return Check.EARLIER_FAILURES;
    }

    @Override
    public Coverage run(Runs runs) {
        for (var before : earlier) {
            before.plans().forEach(plan -> replay(plan, runs));
            if (!before.failed().isEmpty()) {
                repeatSeeds(before, runs);
            }
        }
        hasRepeated = !runs.wasStopped();
        return runs.coverage();
    }

    private void replay(String plan, Runs runs) {
        trial.subject().overlapping(PlanText.parse(plan).test()).ifPresent(subject -> {
            try (var own =
                    runs.of(planner.of(subject).trial(trial.settings().replaying(files.of(plan)), trial.around()))) {
                new SavedPlanRuns(own, files.of(plan), planner).search(_ -> Optional.empty());
            }
        });
    }

    /** Runs all of them, to show how many still fail. */
    private void repeatSeeds(Before before, Runs runs) {
        var then = planner.of(trial.subject().overlapping(before.subject()).orElseThrow()).trial(trial.settings(),
                trial.around());
        var dates = new TreeMap<Long, Instant>();
        before.failed().forEach((seed, date) -> date.ifPresent(known -> dates.put(seed, known)));
        var plan = then.plan().with(Seeds.of(List.copyOf(before.failed().keySet())), Integer.MAX_VALUE)
                .dated(then.plan().dates().but(dates));
        try (var own = runs.of(then.with(plan))) {
            var old = own.sweep(SeedRules.NONE);
            isAborted |= old.testedNothing();
            var failed = before.symptoms().stream().map(Before.Symptom::test).collect(Collectors.toSet());
            hasAbortedTest |= old.tally().tests().entrySet().stream().filter(test -> Tally.isAborted(test.getValue()))
                    .anyMatch(test -> {
                        var name = then.subject().qualified(test.getKey(),
                                requireNonNull(test.getValue().tests().get(test.getKey())).about());
                        return name.map(failed::contains).orElseGet(() -> old.tally().tests().size() == 1);
                    });
            if (!old.passed()) {
                hasConcluded = true;
                trial.print(Proof.failsStill(trial.subject().spoken(), before, old));
            }
        }
    }

    @Override
    public Optional<Trial> seeds(Trial usual) {
        long first = earlier.stream().mapToLong(before -> before.seeds().next()).max().orElseThrow();
        return isAborted ? Optional.empty()
                : Optional.of(usual.with(usual.plan().with(Seeds.range(first, count()), usual.plan().failures())));
    }

    private int count() {
        return trial.settings().overrides().seeds()
                .orElseGet(() -> earlier.stream().mapToInt(before -> before.newSeeds(trial.plan().seeds().count()))
                        .max().orElseThrow());
    }

    @Override
    public SweepResult sweep(Runs runs, SeedRules rules) {
        newSeeds = Optional.of(runs.sweep(rules));
        return newSeeds.get();
    }

    @Override
    public void conclude(TestRecord record) {
        if (hasRepeated && !isAborted && !hasAbortedTest && record.refusal().isEmpty()) {
            String module = Build.module(Path.of("").toAbsolutePath());
            ProofLedger.add(trial.around().system(), earlier.stream().flatMap(before -> before.symptoms().stream())
                    .map(failure -> new ProofLedger.Entry(ProofLedger.State.CHECKED, module, failure.test(), ""))
                    .toList());
        }
        if (!hasConcluded) {
            doubt(record).ifPresentOrElse(why -> trial.say("the fix is not verified, because " + why),
                    () -> trial.print(
                            Proof.of(trial.subject().spoken(), earlier.getFirst(), count(), newSeeds.orElseThrow())));
        }
    }

    private Optional<String> doubt(TestRecord record) {
        var failed = record.checks().stream()
                .filter(each -> each.status() == StopReason.FAILED && !each.check().isSweep()).findFirst();
        if (failed.isPresent()) {
            return Optional.of("the check [%s] has found a failure".formatted(failed.get().check()));
        } else if (isAborted || hasAbortedTest) {
            return Optional.of("every seed that failed before is now aborted by an assumption");
        }
        if (newSeeds.filter(sweep -> sweep.earlyStop().isEmpty()).isEmpty()) {
            return Optional.of("its new seeds have not all run");
        }
        return record.incomplete().stream().findFirst()
                .filter(_ -> record.failures() == 0 && earlier.getFirst().failed().isEmpty())
                .map(open -> "the check [%s] is incomplete".formatted(open.check()));
    }
}
