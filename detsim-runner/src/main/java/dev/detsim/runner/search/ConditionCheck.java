package dev.detsim.runner.search;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.PropertyRules;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;

/** Checks what all runs together must show: a property's limits, that faults had an effect, that operations returned, and each {@code Detsim.sometimes} of the test. */
public final class ConditionCheck implements Search {
    private final SeedSearch seeds;
    private final Optional<PropertyJudge> property;

    /** Creates the search. {@code rules} is empty unless the seeds choose the inputs of a property. */
    public ConditionCheck(SeedSearch seeds, Optional<PropertyRules> rules) {
        this.seeds = seeds;
        property = rules.map(PropertyJudge::new);
        property.ifPresent(judge -> seeds.observe(judge::add));
    }

    /** Returns whether the time has cut off a search, which might have made a condition true. */
    static boolean lacksSearch(TestRecord record) {
        return record.checks().stream()
                .anyMatch(each -> (each.status() == StopReason.OUT_OF_TIME || each.status() == StopReason.CUT_OFF)
                        && each.check().has(Check.Trait.MEETS_CONDITIONS) && !each.check().has(Check.Trait.RUNS_SEEDS));
    }

    @Override
    public Check check() {
        return Check.CONDITIONS;
    }

    @Override
    public boolean isRequested() {
        return false;
    }

    /** The limits of a property apply even if no seed has completed the test. */
    @Override
    public boolean needsCompletedSeed() {
        return false;
    }

    @Override
    public Duration reserve(Duration share, TimeShare seen) {
        return Duration.ZERO;
    }

    @Override
    public Coverage run(Runs runs) {
        var sweep = seeds.swept().orElseThrow();
        var tally = sweep.result().tally();
        var type = runs.trial().subject().type();
        tally.addCountedElsewhere(runs.context().counted());
        var omissions = new ArrayList<String>();
        property.filter(_ -> !tally.counters().containsKey(CounterNames.DISABLED))
                .flatMap(judge -> judge.failure(omissions::add))
                .ifPresent(runs.record()::fail);
        omissions.forEach(runs.trial()::warn);
        if (sweep.result().testedNothing()) {
            return runs.coverage();
        }
        var neverTrue = NeverHeld.message(tally, type).or(() -> ThrowingOperations.message(tally));
        IneffectiveFaults.message(tally).or(() -> neverTrue.filter(_ -> !lacksSearch(runs.record())))
                .map(AssertionFailedError::new)
                .ifPresent(runs.record()::fail);
        if (!omissions.isEmpty() && !runs.hasFailed()) {
            return runs.coverage(StopReason.NOT_RUN, "some inputs or limits of the property were left out");
        }
        boolean isOpen =
                neverTrue.isPresent() || NeverHeld.needsMoreSeeds(tally, type, sweep.trial().plan().seeds().count());
        return isOpen && !runs.hasFailed()
                ? runs.coverage(StopReason.OUT_OF_TIME,
                        "there were too few runs to judge a condition that was never true, or a fault without effect")
                : runs.coverage();
    }
}
