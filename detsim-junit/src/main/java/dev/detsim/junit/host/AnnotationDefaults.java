package dev.detsim.junit.host;

import dev.detsim.Delays;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.Durations;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.option.StartTime;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.plan.Seeds;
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
        return new Defaults(seeds, Durations.parse(annotation.timeLimit()).orElseThrow(), annotation.delays(), 1,
                RaceRules.parse(annotation.races()).orElseThrow(), StartTime.parse(annotation.date()))
                .searching(Searches.parse(annotation.enumerate()).orElseThrow())
                .judging(SymptomRules.parse(annotation.symptoms()).orElseThrow());
    }
}
