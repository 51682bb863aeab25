package dev.detsim.runner.option;

import dev.detsim.Delays;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.Sample;
import dev.detsim.core.plan.StopAt;
import dev.detsim.core.plan.TestList;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.option.Settings.NodeOutput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Turns valid options into {@link Settings}. */
record SettingsParser(Knobs given) {
    private static final Duration WATCHDOG = Duration.ofSeconds(10);
    private static final Duration EXPLAIN = Duration.ofMinutes(5);
    private static final Duration SHORTEST_EXPLAIN = Duration.ofSeconds(30);
    private static final Duration PROGRESS = Duration.ofSeconds(8);

    Settings parse() {
        return new Settings(mode(), overrides(), execution(), output(), files(), plainTests(), given);
    }

    /**
     * The narrowest mode wins, so that a reproduce command works in a build that sets other options for all runs. {@link Contradictions}
     * rejects the combinations that cannot be meant in that way.
     */
    private Mode mode() {
        return path(Knob.PLAN).<Mode>map(Mode.PlanReplay::new)
                .or(() -> given.text(Knob.SEED).map(Long::valueOf).map(Mode.SingleSeed::new))
                .or(() -> path(Knob.PROVE).map(Mode.FixVerification::new))
                .or(() -> path(Knob.RESULTS).map(this::sharded))
                .orElseGet(Mode.Sweep::new);
    }

    private Mode sharded(Path directory) {
        var sharding = new Mode.Sharding(given.count(Knob.SHARDS).orElseThrow(), directory);
        return given.text(Knob.SHARD).filter("merge"::equals).isPresent() ? new Mode.Merge(sharding)
                : new Mode.Shard(sharding, given.count(Knob.SHARD));
    }

    private Settings.Overrides overrides() {
        return new Settings.Overrides(given.count(Knob.SEEDS),
                given.randomBase() ? OptionalLong.empty() : given.number(Knob.BASE), failures(),
                given.duration(Knob.TIME_LIMIT), given.text(Knob.DATE).flatMap(StartTime::parse),
                given.count(Knob.PROCESSORS), constant(Knob.DELAYS).map(Delays::valueOf),
                given.text(Knob.RACES).flatMap(RaceRules::parse), given.text(Knob.SAMPLE).flatMap(Sample::parse),
                given.text(Knob.FAULT_RATE), given.text(Knob.ENUMERATE).flatMap(Searches::parse),
                given.text(Knob.SYMPTOMS).flatMap(SymptomRules::parse),
                given.text(Knob.MAIN).flatMap(MainNames::parse));
    }

    private OptionalInt failures() {
        return given.text(Knob.FAILURES).filter("all"::equals).isPresent() ? OptionalInt.of(Integer.MAX_VALUE)
                : given.count(Knob.FAILURES);
    }

    private Settings.Execution execution() {
        return new Settings.Execution(given.count(Knob.PARALLEL), given.count(Knob.FORKS),
                given.duration(Knob.WATCHDOG).orElse(WATCHDOG),
                given.duration(Knob.EXPLAIN).orElseGet(this::usualExplain),
                given.text(Knob.EXPLAIN).isPresent(),
                given.share(Knob.CHECK).orElse(0), given.text(Knob.STOP_AT).flatMap(StopAt::parse),
                given.duration(Knob.BUDGET), requiresConditions());
    }

    /** A replay, a shard or the verification of a fix runs only a part of the seeds. */
    private boolean requiresConditions() {
        return given.text(Knob.CONDITIONS).filter("fail"::equals).isPresent()
                && (mode() instanceof Mode.Sweep || mode() instanceof Mode.Merge);
    }

    /** A flaky-test search spends at most a quarter of its time on failures, but enough for a fresh JVM. */
    private Duration usualExplain() {
        return flakySearch().map(time -> Duration
                .ofSeconds(Math.clamp(time.toSeconds() / 4, SHORTEST_EXPLAIN.toSeconds(), EXPLAIN.toSeconds())))
                .orElse(EXPLAIN);
    }

    private Optional<Duration> flakySearch() {
        return mode() instanceof Mode.Sweep ? given.duration(Knob.HUNT) : Optional.empty();
    }

    private Settings.Output output() {
        return new Settings.Output(constant(Knob.OUTPUT).map(NodeOutput::valueOf).orElse(NodeOutput.OF_FAILURES),
                given.duration(Knob.PROGRESS).orElse(PROGRESS), given.isOn(Knob.COUNTERS), given.text(Knob.WATCH),
                given.text(Knob.COMMAND), given.text(Knob.FINGERPRINT));
    }

    private Settings.OutputFiles files() {
        return new Settings.OutputFiles(path(Knob.EVENTS), path(Knob.PLAN_TO), path(Knob.DISKS_TO), path(Knob.STEPS_TO),
                path(Knob.OUTPUT_TO), path(Knob.HASHES), path(Knob.REPORT), path(Knob.CORPUS), path(Knob.BASELINE));
    }

    private Settings.PlainTests plainTests() {
        return new Settings.PlainTests(given.isForOrdinaryTests(), given.text(Knob.ALL), given.isOn(Knob.STRICT),
                given.isOn(Knob.PER_METHOD),
                given.text(Knob.AFTER).map(TestList::parse).orElse(List.of()), flakySearch());
    }

    private Optional<Path> path(Knob option) {
        return given.text(option).map(Path::of);
    }

    /** Returns the name of the enum constant for an option's value. */
    private Optional<String> constant(Knob option) {
        return given.text(option).map(word -> word.toUpperCase(Locale.ROOT));
    }
}
