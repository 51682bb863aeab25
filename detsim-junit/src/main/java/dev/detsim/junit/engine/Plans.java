package dev.detsim.junit.engine;

import dev.detsim.Delays;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.core.run.OwnLoggers;
import dev.detsim.core.time.StartDate;
import dev.detsim.runner.jvm.AssertionStatus;
import dev.detsim.runner.option.Durations;
import dev.detsim.runner.option.Form;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.StartDates;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepPlan;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Puts together what defaults and knobs say. Each knob overrides the attribute of its own name only. */
final class Plans {
    private static final Duration WATCHDOG = Duration.ofSeconds(10);
    private static final Pattern PROCESSORS = Pattern.compile("-XX:ActiveProcessorCount=([1-9]\\d{0,3})");
    private static final String OTHER_TEST =
            "detsim.plan [%s] is a plan for [%s], not for [%s]: run only that test, or remove the line [test] from the plan";
    private static final String EMPTY =
            "detsim.plan [%s] is empty: expected a plan. detsim.planTo writes one only if a seed fails, or if you run"
                    + " a single seed, as with detsim.seed=0";

    private Plans() {
    }

    static SweepPlan of(Subject subject, Defaults defaults, Knobs knobs, Instant now) {
        var forks = knobs.count(Knob.FORKS).orElse(1);
        var parallel = forks * knobs.count(Knob.PARALLEL).orElseGet(() -> processors(forks));
        var failures = knobs.count(Knob.FAILURES).orElse(defaults.failures());
        var planned = planned(subject, knobs);
        var each = planned
                .orElseGet(() -> RunOptions.of(RunPlan.of(0).with(settings(subject, knobs))).named(subject.qualified())
                        .limited(timeLimit(defaults, knobs)).heldUp(delays(defaults, knobs)));
        var races = races(defaults, knobs);
        var wide = planned.isPresent() ? each
                : processors(subject, knobs).mapToObj(each.plan()::onProcessors).map(each::planned)
                        .reduce(each, (_, last) -> last);
        var planDecides = planned.isPresent() && !each.plan().settings().isFormat1();
        var seen = races.mode() == RaceRules.Mode.STALE && !planDecides ? wide.racing(races) : wide;
        var seeds = planned.map(run -> Seeds.of(List.of(run.seed())))
                .orElseGet(() -> seeds(defaults, knobs));
        var dates = planned.map(run -> StartDates.only(run.plan().date()))
                .orElseGet(() -> dates(subject, knobs.text(Knob.DATE).orElse(defaults.date()), now));
        return new SweepPlan(seeds, seen.watched(knobs.duration(Knob.WATCHDOG).orElse(WATCHDOG)), dates,
                parallel, failures);
    }

    /** Returns the options that shape the runs of a sweep, to be written into their plans. */
    private static PlanSettings settings(Subject subject, Knobs knobs) {
        return JvmOptions.current(System.getProperties())
                .with(Option.STRICT, subject.isOrdinary() && knobs.isOn(Knob.STRICT) ? "true" : "")
                .with(Option.ASSERTIONS, AssertionStatus.of(subject.type().getClassLoader()).toString());
    }

    /** The run of a plan that was written down; it says all but the watchdog. */
    private static Optional<RunOptions> planned(Subject subject, Knobs knobs) {
        return knobs.text(Knob.PLAN).map(file -> {
            var text = PlanFile.given(file);
            if (text.isBlank()) {
                throw new IllegalArgumentException(EMPTY.formatted(file));
            }
            var plan = migrated(text, subject, knobs);
            if (plan.test().isEmpty()) {
                return RunOptions.of(plan);
            }
            if (!plan.test().equals(PlanText.test(subject.qualified()))) {
                throw new IllegalArgumentException(
                        OTHER_TEST.formatted(file, EditedText.excerpt(plan.test()), subject.qualified()));
            }
            return RunOptions.of(plan.named(subject.qualified()));
        });
    }

    /** Reads a plan. One that an earlier release has written, as its hash shows, gets the defaults of that release. */
    private static RunPlan migrated(String text, Subject subject, Knobs knobs) {
        var plan = PlanText.parse(text);
        JvmOptions.checkAgent(plan.settings(), System.getProperties());
        return PlanText.hash(text).isEmpty() || knobs.isForOrdinaryTests() ? plan
                : plan.with(OwnLoggers.asWritten(plan.settings(), subject.type().getClassLoader()));
    }

    /** What data races do. */
    static RaceRules races(Defaults defaults, Knobs knobs) {
        return RaceRules.parse(knobs.text(Knob.RACES).orElse(defaults.races())).orElseThrow();
    }

    /** Of an ordinary test, what its build says counts, as in a real JVM. */
    private static IntStream processors(Subject subject, Knobs knobs) {
        var said = knobs.count(Knob.PROCESSORS);
        return said.isPresent() || !subject.isOrdinary() ? said.stream()
                : ManagementFactory.getRuntimeMXBean().getInputArguments().stream().map(PROCESSORS::matcher)
                        .filter(Matcher::matches).mapToInt(option -> Integer.parseInt(option.group(1)));
    }

    private static int processors(int forks) {
        return Math.max(1, Runtime.getRuntime().availableProcessors() / forks);
    }

    /** Seeds that are named are not moved or multiplied by a knob that is meant for those that are only counted. */
    private static Seeds seeds(Defaults defaults, Knobs knobs) {
        var seed = knobs.number(Knob.SEED);
        if (seed.isPresent()) {
            return Seeds.of(List.of(seed.getAsLong()));
        }
        return !defaults.named().isEmpty() ? Seeds.of(defaults.named())
                : Seeds.range(knobs.number(Knob.BASE).orElse(0), knobs.count(Knob.SEEDS).orElse(defaults.seeds()));
    }

    /** Simulations have the time zone UTC, and ordinary tests that of this JVM. */
    private static StartDates dates(Subject subject, String text, Instant now) {
        return text.isEmpty()
                ? StartDates.around(now.atZone(subject.isOrdinary() ? ZoneId.systemDefault() : ZoneOffset.UTC))
                : StartDates.only(StartDate.parse(text).orElse(now));
    }

    private static Delays delays(Defaults defaults, Knobs knobs) {
        return knobs.text(Knob.DELAYS).map(Form.DELAYS::canonical)
                .map(word -> Delays.valueOf(word.toUpperCase(Locale.ROOT)))
                .orElse(defaults.delays());
    }

    private static Duration timeLimit(Defaults defaults, Knobs knobs) {
        return knobs.duration(Knob.TIME_LIMIT).or(() -> Durations.parse(defaults.timeLimit())).orElseThrow();
    }
}
