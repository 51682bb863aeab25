package dev.detsim.runner.report;

import dev.detsim.core.symptom.Symptom;
import dev.detsim.runner.sweep.PassingRuns;
import java.util.List;

/**
 * Tells how often passing runs have a symptom.
 *
 * @param samples kinds of passing runs, which count equally. Hundreds of similar experiments must not outweigh a few seeds with all their faults
 */
public record Rarity(List<PassingRuns> samples) {
    /** The rarity without any passing run. */
    public static final Rarity UNKNOWN = new Rarity(List.of());

    long runs() {
        return samples.stream().mapToLong(PassingRuns::size).sum();
    }

    long runsWith(Symptom symptom) {
        return samples.stream().mapToLong(sample -> sample.count(symptom.form())).sum();
    }

    /** Returns the share of the passing runs that have a symptom; 0 if there is none. */
    double share(Symptom symptom) {
        return samples.stream().filter(sample -> sample.size() > 0)
                .mapToDouble(sample -> (double) sample.count(symptom.form()) / sample.size()).average().orElse(0);
    }
}
