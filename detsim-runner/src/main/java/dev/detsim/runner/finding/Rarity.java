package dev.detsim.runner.finding;

import dev.detsim.core.symptom.Symptom;
import java.util.List;

/**
 * Tells how often passing runs have a symptom.
 *
 * @param samples kinds of passing runs, which count equally. Hundreds of similar experiments must not outweigh a few seeds with all their faults
 */
public record Rarity(List<PassingRuns> samples) {
    /** The number of symptoms on a console. Those with the same exception count as one. */
    public static final int MOST_SHOWN = 5;
    /** The rarity without any passing run. */
    public static final Rarity UNKNOWN = new Rarity(List.of());

    /** Returns the number of passing runs. */
    public long runs() {
        return samples.stream().mapToLong(PassingRuns::size).sum();
    }

    /** Returns the number of passing runs that have a symptom. */
    public long runsWith(Symptom symptom) {
        return samples.stream().mapToLong(sample -> sample.count(symptom.form())).sum();
    }

    /** Returns the share of the passing runs that have a symptom; 0 if there is none. */
    public double share(Symptom symptom) {
        return samples.stream().filter(sample -> sample.size() > 0)
                .mapToDouble(sample -> (double) sample.count(symptom.form()) / sample.size()).average().orElse(0);
    }
}
