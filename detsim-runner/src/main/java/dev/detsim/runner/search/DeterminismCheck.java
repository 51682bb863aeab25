package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Divergence;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.Outlines;
import dev.detsim.runner.plan.SweepPlan;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sides;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.sweep.LostSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Replays seeds in other JVMs, with other collectors and compilers and under load, the last seed first. The first difference ends it. */
public final class DeterminismCheck implements Search {
    /** Number of seeds that make it worthwhile to start another JVM. */
    private static final int SEEDS_PER_JVM = 20;
    /** The factor by which a run may be slower in those JVMs. */
    private static final int SLOWDOWN = 12;

    private final SeedSearch seeds;
    private final Ledger ledger;
    private final BiFunction<Trial, Mismatch, Throwable> reporter;
    private final Map<Long, Forks.Ran> different = new ConcurrentHashMap<>();

    /**
     * Two runs of one seed that are not the same.
     *
     * @param test       the simulation
     * @param first      the run of the sweep
     * @param other      the other run
     * @param where      the JVM of the other run
     * @param divergence their first difference, if that was found
     */
    public record Mismatch(Subject test, RunResult first, RunResult other, String where,
            Optional<Divergence> divergence) {
    }

    /** Creates a check of this fraction of the seeds. {@code reporter} returns the error with which a mismatch fails the test. */
    public DeterminismCheck(SeedSearch seeds, double fraction, BiFunction<Trial, Mismatch, Throwable> reporter) {
        this.reporter = reporter;
        this.seeds = seeds;
        ledger = new Ledger(fraction);
        seeds.observe(ledger::add);
    }

    @Override
    public Check check() {
        return Check.DETERMINISM;
    }

    @Override
    public Coverage run(Runs runs) {
        var trial = seeds.swept().orElseThrow().trial();
        var chosen = ledger.reversed();
        int jvms = Math.clamp(chosen.count() / SEEDS_PER_JVM, 1, Conditions.others().size());
        var plan = new SweepPlan(chosen, trial.plan().each(), trial.plan().dates(), trial.plan().parallel() * jvms, 1);
        try (var forks = runs.jvms(Conditions.others().subList(0, jvms))) {
            var result = new Sweep(plan, trial.around().clocks(),
                    runs.progress(trial.subject().spoken() + ", check", chosen.count())).run(
                            (options, _) -> compared(forks, options), trial.body(),
                            soFar -> soFar.seeds() > 0 && soFar.seeds() < chosen.count() && runs.isOver()
                                    ? Optional.of(runs.coverage().status()) : Optional.empty());
            result.all().failed().stream().findFirst().ifPresentOrElse(
                    failed -> runs.record().fail(report(trial, failed.seed())),
                    () -> result.all().lost().forEach(lost -> runs.addSeed(plan.options(lost.seed()), lost)));
            runs.record().addProgress(check(),
                    Math.max(1.0, (double) result.tally().seeds()) / Math.max(1, chosen.count()));
            trial.print(Summary.ofCheck(trial.subject().spoken(), result, chosen.count(), jvms));
            return new Coverage(check(),
                    runs.hasFailed() ? StopReason.FAILED : result.earlyStop().orElse(StopReason.COMPLETE),
                    result.tally().seeds(), Optional.empty());
        }
    }

    /** Returns a run that fails only if it differs from the sweep's, or if its JVM has died. */
    private RunResult compared(Forks forks, RunOptions options) {
        var ran = forks.ran(options.watched(options.watchdog().multipliedBy(SLOWDOWN)));
        var run = ran.result();
        if (LostSeed.is(run)) {
            return run;
        }
        var same = new RunResult(run.seed(), Optional.empty(), run.steps(), run.nanos(), run.hash(), run.recording(),
                run.counters(),
                List.of(), Map.of());
        if (ledger.isSame(run)) {
            return same;
        }
        different.put(options.seed(), ran);
        return same.failedBy(new AssertionError("the replay diverged"));
    }

    /** The cause may be the earlier runs of either JVM, so a fresh JVM is compared too. */
    private Throwable report(Trial trial, long seed) {
        var first = ledger.first(seed);
        var ran = requireNonNull(different.get(seed));
        var where = ran.conditions().name();
        var sides = new Sides(trial, seed);
        var divergence = Sides.search(sides.here(), sides.used(where, ran.fork()))
                .or(() -> Sides.search(sides.fresh(), sides.here())).or(sides::searchInCrowds)
                .or(() -> Outlines.difference(new Outlines.Run("this sweep", first),
                        new Outlines.Run(where, ran.result()), List.of(sides.here())));
        return reporter.apply(trial, new Mismatch(trial.subject(), first, ran.result(), where, divergence));
    }
}
