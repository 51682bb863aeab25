package dev.detsim.runner.plan;

import dev.detsim.Delays;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.option.StartTime;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings that a test chooses for itself. Options override them.
 *
 * @param seeds    a range, which options can move and resize, or a list, which only {@code detsim.seed} replaces
 * @param failures the number of failing seeds that ends the sweep
 * @param date     the start date of every seed; empty to vary it
 * @param property the requirements on all seeds together, if the test is a property
 */
public record Defaults(Seeds seeds, Duration timeLimit, Delays delays, int failures, RaceRules races,
        Optional<StartTime> date, Optional<PropertyRules> property, Searches searches, SymptomRules symptoms) {
    /** Creates the defaults of a test that is not a property. */
    public Defaults(Seeds seeds, Duration timeLimit, Delays delays, int failures, RaceRules races,
            Optional<StartTime> date) {
        this(seeds, timeLimit, delays, failures, races, date, Optional.empty(), Searches.NONE, SymptomRules.NOTICE);
    }

    /** Returns a copy for a property with these seeds and rules. */
    public Defaults ofProperty(Seeds others, PropertyRules rules) {
        return new Defaults(others, timeLimit, delays, failures, races, date, Optional.of(rules), searches, symptoms);
    }

    /** Returns a copy with these exhaustive searches. */
    public Defaults searching(Searches others) {
        return new Defaults(seeds, timeLimit, delays, failures, races, date, property, others, symptoms);
    }

    /** Returns a copy with these rules for likely bugs. */
    public Defaults judging(SymptomRules others) {
        return new Defaults(seeds, timeLimit, delays, failures, races, date, property, searches, others);
    }

    /** Returns the defaults for a plain test, which has no way to choose its own. */
    public static Defaults ofPlainTest(int seeds, int failures, RaceRules races) {
        return new Defaults(Seeds.range(0, seeds), Duration.ofHours(1), Delays.RANDOM, failures, races,
                Optional.empty());
    }
}
