package dev.detsim.runner.option;

import dev.detsim.Delays;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.Sample;
import dev.detsim.core.plan.StopAt;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.common.plugin.Knob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The options of a test run, parsed. Code outside this package decides by these values, never by an option's text.
 *
 * @param given the options as the user wrote them, for reports and reproduce commands
 */
public record Settings(Mode mode, Overrides overrides, Execution execution, Output output, OutputFiles files,
        PlainTests plainTests, Knobs given) {
    /** The settings of a run without options. */
    public static final Settings DEFAULT = of(new Knobs(List.of(), List.of(), List.of()));

    /** Values that replace those of the test; each is empty if the test decides. */
    public record Overrides(OptionalInt seeds, OptionalLong base, OptionalInt failures, Optional<Duration> timeLimit,
            Optional<StartTime> date, OptionalInt processors, Optional<Delays> delays, Optional<RaceRules> races,
            Optional<Sample> sample, Optional<String> faultRate, Optional<Searches> searches,
            Optional<SymptomRules> symptoms, Optional<MainNames> main) {
        /** Returns whether the user has asked for more than the first failure of a test. */
        public boolean wantsSeveralFailures() {
            return failures.orElse(1) > 1;
        }
    }

    /**
     * Where seeds run, and how much time they get.
     *
     * @param parallel the number of seeds at a time in each JVM; empty to use all processors
     * @param forks    the number of forked JVMs; empty to run seeds in this JVM
     * @param explain  the CPU time for replaying and shrinking, for all tests together
     * @param isExplainSet whether the user has set that time
     * @param check    the fraction of the seeds that the determinism check replays
     * @param budget   the real time for the seeds of all tests together
     * @param requiresConditions whether a condition that no test has met fails the test run
     */
    public record Execution(OptionalInt parallel, OptionalInt forks, Duration watchdog, Duration explain,
            boolean isExplainSet, double check,
            Optional<StopAt> stopAt, Optional<Duration> budget, boolean requiresConditions) {
    }

    /**
     * What the console and the reports show.
     *
     * @param progress    the real time between progress lines; zero for none
     * @param watch       the fields whose writes are recorded
     * @param command     the start of the reproduce command
     * @param fingerprint the environment fingerprint of an earlier run, to compare with
     */
    public record Output(NodeOutput nodes, Duration progress, boolean counters, Optional<String> watch,
            Optional<String> command, Optional<String> fingerprint) {
    }

    /** Which seeds show what their nodes print. */
    public enum NodeOutput {
        /** Only failing seeds, and a single seed. */
        OF_FAILURES,
        /** All seeds. */
        PLAIN,
        /** All seeds, with the origin of each line. */
        PREFIXED
    }

    /** The files and directories that the user has asked for. */
    public record OutputFiles(Optional<Path> events, Optional<Path> plan, Optional<Path> disks, Optional<Path> steps,
            Optional<Path> output, Optional<Path> hashes, Optional<Path> report, Optional<Path> corpus,
            Optional<Path> baseline) {
    }

    /**
     * How tests that were not written for detsim are run.
     *
     * @param areSimulated whether any of them run in a simulation
     * @param selection    the tests that {@code detsim.all} names
     * @param after        the tests that run first in each simulation
     * @param flakySearch  the budget of a flaky-test search, which has unlimited seeds and searches the order of the tests
     */
    public record PlainTests(boolean areSimulated, Optional<String> selection, boolean strict, boolean perMethod,
            List<String> after, Optional<Duration> flakySearch) {
    }

    /** Parses options for which {@link Knobs#errors} is empty. */
    public static Settings of(Knobs given) {
        return new SettingsParser(given).parse();
    }

    /** Returns a copy in which {@code detsim.base=random} is replaced by the seed that was picked. */
    public Settings withBase(long base) {
        return of(given.withBase(base));
    }

    /** Returns a copy with another value of {@code detsim.races}. */
    public Settings withRaces(RaceRules races) {
        return of(given.with(Knob.RACES, races.text()));
    }

    /** Returns a copy that runs a plan instead of seeds. */
    public Settings replaying(Path plan) {
        return of(given.with(Knob.PLAN, plan.toString()));
    }

    /** Returns a copy that replays a plan after one seed, without the options that apply only to the run of that seed. */
    public Settings replayingInsteadOfSeed(Path plan) {
        return of(given.without(Knob.SEED).without(Knob.PLAN_TO).without(Knob.DISKS_TO).without(Knob.STOP_AT))
                .replaying(plan);
    }

    /** Returns a copy that runs seeds instead of a plan. */
    public Settings withoutPlan() {
        return of(given.without(Knob.PLAN));
    }

    /** Returns a copy with those options of an earlier build that decide which failures a test can have, unless they are set here. */
    public Settings inheriting(Map<String, String> earlier) {
        var all = given;
        for (var option : List.of(Knob.ENUMERATE, Knob.MAIN, Knob.RACES, Knob.SYMPTOMS, Knob.CHECK, Knob.STRICT,
                Knob.DELAYS,
                Knob.FAULT_RATE,
                Knob.PROCESSORS,
                Knob.TIME_LIMIT, Knob.WATCHDOG, Knob.DATE)) {
            var text = Optional.ofNullable(earlier.get(option.key())).filter(value -> !value.equals(Knobs.OFF));
            all = text.isPresent() && given.text(option).isEmpty() ? all.with(option, text.get()) : all;
        }
        if (!all.mistakes().isEmpty()) {
            throw new IllegalArgumentException(
                    "the report of detsim.prove has an invalid option: " + all.mistakes().getFirst());
        }
        return of(all);
    }
}
