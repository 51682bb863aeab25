package dev.detsim.runner.finding;

import dev.detsim.core.plan.RunPlan;
import java.util.List;

/**
 * The faults of a run, as far as they can tell one bug from another.
 *
 * @param placed    the type and the subject of each fault that a search has placed, such as {@code a crash at the file log.*}
 * @param hasRandom whether it also has the random faults of a seed
 * @param areLost   whether it repeats a saved case, whose plan does not say how a search has named its faults
 */
public record Triggers(List<String> placed, boolean hasRandom, boolean areLost) {
    /** Those of a run in which no search has placed a fault. */
    public static final Triggers NONE = new Triggers(List.of(), false, false);

    /** Returns those of a saved plan. */
    public static Triggers ofSaved(RunPlan plan) {
        return new Triggers(List.of(), false,
                plan.faults().stream().flatMap(List::stream).anyMatch(fault -> !fault.isTimed()));
    }
}
