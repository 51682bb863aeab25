package dev.detsim.runner.finding;

import static dev.detsim.runner.finding.Check.Trait.BASIC;
import static dev.detsim.runner.finding.Check.Trait.COUNTS_SEEDS;
import static dev.detsim.runner.finding.Check.Trait.DETECTS_RACES;
import static dev.detsim.runner.finding.Check.Trait.LIMITS_EACH_RUN;
import static dev.detsim.runner.finding.Check.Trait.LISTS_FINDINGS;
import static dev.detsim.runner.finding.Check.Trait.MEETS_CONDITIONS;
import static dev.detsim.runner.finding.Check.Trait.ONLY_SEEDS;
import static dev.detsim.runner.finding.Check.Trait.REPEATS_SEEDS;
import static dev.detsim.runner.finding.Check.Trait.RUNS_SAVED_PLANS;
import static dev.detsim.runner.finding.Check.Trait.RUNS_SEEDS;
import static dev.detsim.runner.finding.Check.Trait.SPANS_CLASSES;
import static dev.detsim.runner.finding.Check.Trait.SWEEP;

import java.util.Locale;
import java.util.Set;

/** The name of a search, and the traits by which shared code treats it. The JSON report has the text of each constant. */
public enum Check {
    /** Saved plans and their variants. */
    CORPUS(BASIC, RUNS_SAVED_PLANS),
    /** The seeds and plans that failed before a fix. */
    EARLIER_FAILURES(BASIC, COUNTS_SEEDS),
    /** The exhaustive search of faults and disk states. */
    FAULTS(MEETS_CONDITIONS),
    /** The search by call site. */
    CALL_SITES(MEETS_CONDITIONS, RUNS_SEEDS, LIMITS_EACH_RUN, LISTS_FINDINGS),
    /** The sweep. */
    SEEDS(SWEEP, BASIC, RUNS_SEEDS, COUNTS_SEEDS, ONLY_SEEDS),
    /** The exhaustive search of schedules. */
    SCHEDULES(MEETS_CONDITIONS),
    /** The requirements on all runs together, such as {@code Detsim.sometimes}. */
    CONDITIONS,
    /** The replay of seeds in other JVMs. */
    DETERMINISM(REPEATS_SEEDS),
    /** The data race detector, and the seeds that show whether a race is harmful. */
    RACES(REPEATS_SEEDS, DETECTS_RACES),
    /** Plain tests in other orders. */
    TEST_ORDER(SPANS_CLASSES, COUNTS_SEEDS, ONLY_SEEDS),
    /** The search of error handling. */
    ERROR_HANDLING(SPANS_CLASSES);

    /** A property of a search. */
    public enum Trait {
        /** Its runs decide whether a test passes or cannot be simulated, and a time limit is a normal end for it. */
        SWEEP,
        /** It also runs for a test that gets only one seed. */
        BASIC,
        /** Its plans are in the user's files already. */
        RUNS_SAVED_PLANS,
        /** It runs the test's seeds, so the symptoms of a failure are compared with those of its passing runs. */
        RUNS_SEEDS,
        /** The JSON report counts its runs as the seeds of a test that it has failed. */
        COUNTS_SEEDS,
        /** Each of its runs is a seed, and none is another plan. */
        ONLY_SEEDS,
        /** It only repeats seeds of the sweep. */
        REPEATS_SEEDS,
        /** Its runs need the race detector. */
        DETECTS_RACES,
        /** Its runs count for the requirements on all runs. */
        MEETS_CONDITIONS,
        /** It limits the time of each run, and continues after a run that was cut off. */
        LIMITS_EACH_RUN,
        /** It lists its findings at its end, so the line for a failing run stays short. */
        LISTS_FINDINGS,
        /** One search serves all plain tests of a build. */
        SPANS_CLASSES
    }

    @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
    private final Set<Trait> traits;

    Check(Trait... traits) {
        this.traits = Set.of(traits);
    }

    /** Returns whether it has a trait. */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    /** Returns whether it has {@link Trait#SWEEP}. */
    public boolean isSweep() {
        return has(SWEEP);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
