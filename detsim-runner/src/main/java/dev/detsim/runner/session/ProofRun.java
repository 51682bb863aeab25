package dev.detsim.runner.session;

import dev.detsim.runner.fix.Before;
import dev.detsim.runner.fix.Proof;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Verdicts;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Looks whether a change has mended a subject: first under the seeds that failed before. If these pass, that may be since the changed code
 * takes another course under them; so new ones are run, as many as it takes to tell.
 *
 * @param trial  the subject
 * @param before what is known of it from before
 * @param runner runs a subject under other seeds
 */
record ProofRun(Trial trial, Before before, Function<Trial, SweepRun.Result> runner) {
    Verdicts run() {
        var test = trial.subject().spoken();
        var old = runner.apply(trial.with(old()));
        if (old.verdicts().refusal().isPresent() || old.sweep().cancelled()) {
            return old.verdicts();
        }
        if (!old.sweep().passed()) {
            trial.print(Proof.failsStill(test, before, old.sweep()));
            return old.verdicts();
        }
        if (old.sweep().testedNothing()) {
            trial.print("""
                    detsim: %s: the fix is not verified, because every seed that failed before is now aborted by \
                    an assumption""".formatted(test));
            return old.verdicts();
        }
        var count = trial.settings().overrides().seeds().orElse(before.seeds());
        var now =
                runner.apply(trial.with(trial.plan().with(Seeds.range(before.next(), count), trial.plan().failures())));
        trial.print(Proof.of(test, before, count, now.sweep()));
        return old.verdicts().and(now.verdicts());
    }

    /** All of them, so that it is seen how many fail still. */
    private SweepPlan old() {
        var dates = new TreeMap<Long, Instant>();
        before.failed().forEach((seed, date) -> date.ifPresent(known -> dates.put(seed, known)));
        return trial.plan().with(Seeds.of(List.copyOf(before.failed().keySet())), Integer.MAX_VALUE)
                .dated(trial.plan().dates().but(dates));
    }
}
