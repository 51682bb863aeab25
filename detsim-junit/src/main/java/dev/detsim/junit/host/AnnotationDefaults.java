package dev.detsim.junit.host;

import dev.detsim.Delays;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.runner.option.Durations;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.option.StartTime;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.trial.Defaults;
import java.util.Arrays;
import java.util.Optional;

/** Reads the attributes of a {@link Simulation}, which {@link MethodRules} has validated. */
public final class AnnotationDefaults {
    private AnnotationDefaults() {
    }

    /** A property needs no annotation. {@link PropertySweep} adapts its seeds. */
    static Defaults of(SimulatedTest test) {
        return test.annotation().map(AnnotationDefaults::of)
                .orElseGet(() -> new Defaults(Seeds.range(0, Simulation.DEFAULT_SEEDS),
                        Durations.parse(Simulation.DEFAULT_TIME_LIMIT).orElseThrow(), Delays.RANDOM, 1,
                        RaceRules.NOTICE,
                        Optional.empty()));
    }

    /** Returns the defaults that an annotation sets. */
    public static Defaults of(Simulation annotation) {
        var seeds = annotation.seed().length == 0 ? Seeds.range(0, annotation.seeds())
                : Seeds.of(Arrays.stream(annotation.seed()).boxed().toList());
        return new Defaults(seeds, Durations.parse(annotation.timeLimit()).orElseThrow(), delays(annotation), 1,
                RaceRules.parse(annotation.races()).orElseThrow(), StartTime.parse(annotation.date()))
                .searching(Searches.parse(annotation.enumerate()).orElseThrow())
                .judging(SymptomRules.parse(annotation.symptoms()).orElseThrow());
    }

    /** An annotation does not show whether an attribute was written, so an attribute with its default value counts as unset. */
    @SuppressWarnings("deprecation")
    private static Delays delays(Simulation annotation) {
        var current = annotation.delays();
        var former = annotation.holdUps().toDelays();
        if (current != Delays.RANDOM && former != Delays.RANDOM && current != former) {
            throw new IllegalArgumentException(
                    ("@Simulation has delays [%s] and holdUps [%s]: expected one value, because"
                            + " holdUps is the deprecated name of delays; remove holdUps").formatted(current, former));
        }
        return current == Delays.RANDOM ? former : current;
    }
}
