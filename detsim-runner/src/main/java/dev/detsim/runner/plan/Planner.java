package dev.detsim.runner.plan;

import dev.detsim.Delays;
import dev.detsim.SimBody;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.InputOrder;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.Sample;
import dev.detsim.core.plan.TestList;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.AssertionStatus;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Combines the defaults of a test with the options. Each option overrides only the default of the same name.
 *
 * @param now the time of the test run, around which the simulated clocks start
 */
public record Planner(Subject subject, SimBody body, Defaults defaults, Instant now) {
    private static final Pattern PROCESSORS = Pattern.compile("-XX:ActiveProcessorCount=([1-9]\\d{0,3})");
    /** Maximum sum of time limits, which must fit into a {@code long} as nanoseconds. */
    private static final Duration LONGEST_SUM = Duration.ofDays(36_500);

    /**
     * Returns the trial that runs the test with these settings.
     *
     * @throws IllegalArgumentException if the settings ask for something that the test cannot do
     */
    public Trial trial(Settings settings, Surroundings around) {
        var races = settings.overrides().races().orElse(defaults.races());
        var plan = settings.mode() instanceof Mode.PlanReplay(Path file) ? replay(file, settings, races)
                : sweep(settings, races);
        var trial = new Trial(subject, body, plan, races, settings, around, defaults.property(),
                settings.overrides().searches().orElse(defaults.searches()), plan.seeds().count() > 1);
        subject.whyNotForkable().ifPresent(reason -> ForkRequirement.reject(trial, reason));
        return trial;
    }

    /** Returns the planner for another selection of the same class. */
    public Planner of(Subject other) {
        return other.equals(subject) ? this : of(other, defaults, now);
    }

    /** Returns the planner for a subject. */
    public static Planner of(Subject subject, Defaults defaults, Instant now) {
        try {
            return new Planner(subject, subject.body(), defaults, now);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot run " + subject.spoken() + ": " + e, e);
        }
    }

    /** Returns whether the settings replay a plan that names this test. */
    public static boolean isPlanFor(Subject subject, Settings settings) {
        return plannedTest(settings).filter(PlanText.test(subject.qualified())::equals).isPresent();
    }

    /** Returns the test that the replayed plan names. If the plan cannot be read, {@link #trial} reports that. */
    public static Optional<String> plannedTest(Settings settings) {
        try {
            return settings.mode() instanceof Mode.PlanReplay(Path file)
                    ? Optional.of(PlanText.parse(PlanFile.given(file)).test()) : Optional.empty();
        } catch (IllegalArgumentException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns how often the test allows injected delays. */
    public Delays delays(Settings settings) {
        return settings.overrides().delays().orElse(defaults.delays());
    }

    /** Returns the effect of likely bugs on the test. */
    public SymptomRules symptoms(Settings settings) {
        return settings.overrides().symptoms().orElse(defaults.symptoms());
    }

    private SweepPlan sweep(Settings settings, RaceRules races) {
        var options = RunOptions.of(RunPlan.of(0).with(planSettings(settings))).named(subject.qualified())
                .limited(timeLimit(settings))
                .heldUp(delays(settings));
        var processors = processors(settings);
        var sized =
                processors.isEmpty() ? options : options.planned(options.plan().onProcessors(processors.getAsInt()));
        return plan(seeds(settings), withStaleReads(sized, races), dates(settings), settings);
    }

    private Duration timeLimit(Settings settings) {
        var each = settings.overrides().timeLimit().orElse(defaults.timeLimit());
        return each.multipliedBy(Math.clamp(LONGEST_SUM.toSeconds() / (each.toSeconds() + 1), 1, subject.parts()));
    }

    /** A saved plan decides everything but the watchdog. One that inherits its options does not say whether reads can be stale. */
    private SweepPlan replay(Path file, Settings settings, RaceRules races) {
        var plan = read(file);
        var options = RunOptions.of(plan);
        return plan(Seeds.of(List.of(options.seed())),
                plan.settings().inheritsOptions() ? withStaleReads(options, races) : options,
                StartDates.only(plan.date()), settings);
    }

    private SweepPlan plan(Seeds seeds, RunOptions options, StartDates dates, Settings settings) {
        var execution = settings.execution();
        int jvms = execution.forks().orElse(1);
        int perJvm = execution.parallel().orElse(Math.max(1, Runtime.getRuntime().availableProcessors() / jvms));
        return new SweepPlan(seeds, options.watched(execution.watchdog()), dates, jvms * perJvm,
                settings.overrides().failures().orElse(defaults.failures()));
    }

    private static RunOptions withStaleReads(RunOptions options, RaceRules races) {
        return races.mode() == RaceRules.Mode.STALE ? options.racing(races) : options;
    }

    /** Returns the options that shape the runs of a sweep, to be written into their plans. */
    private PlanSettings planSettings(Settings settings) {
        return JvmOptions.current(System.getProperties())
                .with(Option.STRICT, subject.isOrdinary() && settings.plainTests().strict() ? "true" : "")
                .with(Option.SYMPTOMS, symptoms(settings).inPlan())
                .with(Option.AFTER, TestList.text(subject.before()))
                .with(Option.FAULTRATE, settings.overrides().faultRate().orElse(""))
                .with(Option.SAMPLE, settings.overrides().sample().map(Sample::toString).orElse(""))
                .with(Option.INPUTS,
                        defaults.property().flatMap(PropertyRules::order).map(InputOrder::toString).orElse(""))
                .with(Option.ASSERTIONS, AssertionStatus.of(subject.type().getClassLoader()).toString());
    }

    private RunPlan read(Path file) {
        var text = PlanFile.given(file);
        if (text.isBlank()) {
            throw new IllegalArgumentException(
                    ("detsim.plan [%s] is empty: expected a plan. detsim.planTo writes one only if a seed fails, or if you run"
                            + " a single seed, as with detsim.seed=0").formatted(file));
        }
        var plan = PlanText.parse(text);
        JvmOptions.checkAgent(plan.settings(), System.getProperties());
        if (plan.test().isEmpty()) {
            return plan;
        }
        if (!plan.test().equals(PlanText.test(subject.qualified()))) {
            throw new IllegalArgumentException(
                    "detsim.plan [%s] is a plan for [%s], not for [%s]: run only that test, or remove the line [test] from the plan"
                            .formatted(file, EditedText.excerpt(plan.test()), subject.qualified()));
        }
        return plan.named(subject.qualified());
    }

    /** A plain test sees the processor count that its build gives the JVM, as it would without detsim. */
    private OptionalInt processors(Settings settings) {
        var given = settings.overrides().processors();
        return given.isPresent() || !subject.isOrdinary() ? given
                : ManagementFactory.getRuntimeMXBean().getInputArguments().stream().map(PROCESSORS::matcher)
                        .filter(Matcher::matches).mapToInt(option -> Integer.parseInt(option.group(1)))
                        .reduce((_, last) -> last);
    }

    private Seeds seeds(Settings settings) {
        if (settings.mode() instanceof Mode.SingleSeed(long seed)) {
            return Seeds.of(List.of(seed));
        }
        var overrides = settings.overrides();
        return defaults.seeds() instanceof Seeds.Range(long first, int count)
                ? Seeds.range(overrides.base().orElse(first), overrides.seeds().orElse(count)) : defaults.seeds();
    }

    /** Simulations have the time zone UTC, and plain tests have that of this JVM. */
    private StartDates dates(Settings settings) {
        var zone = subject.isOrdinary() ? ZoneId.systemDefault() : ZoneOffset.UTC;
        return settings.overrides().date().or(defaults::date).map(start -> StartDates.only(start.fixed().orElse(now)))
                .orElseGet(() -> StartDates.around(now.atZone(zone)));
    }
}
