package dev.detsim.runner.plan;

import dev.detsim.core.plan.RunOptions;

/**
 * The seeds of a sweep, and how they are run.
 *
 * @param seeds    which seeds
 * @param each     the options of each run, but for the seed and the date
 * @param dates    when worlds begin
 * @param parallel how many worlds run at once
 * @param failures how many failing seeds end the sweep
 */
public record SweepPlan(Seeds seeds, RunOptions each, StartDates dates, int parallel, int failures) {
    /** All begin on the date of the options. */
    public SweepPlan(Seeds seeds, RunOptions each, int parallel, int failures) {
        this(seeds, each, StartDates.only(each.plan().date()), parallel, failures);
    }

    /** The same for other seeds, of which so many may fail. */
    public SweepPlan with(Seeds others, int most) {
        return new SweepPlan(others, each, dates, parallel, most);
    }

    /** The same with other dates. */
    public SweepPlan dated(StartDates others) {
        return new SweepPlan(seeds, each, others, parallel, failures);
    }

    /** The same, one seed after the other. */
    public SweepPlan inOrder() {
        return new SweepPlan(seeds, each, dates, 1, failures);
    }

    /** The options of the run at {@code index}. */
    public RunOptions optionsAt(int index) {
        return options(seeds.at(index));
    }

    /** The options of the run of {@code seed}. */
    public RunOptions options(long seed) {
        return each.planned(dates.date(each.plan().seeded(seed)));
    }
}
