package dev.detsim.runner.plan;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.jvm.AssertionStatus;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.jvm.Fingerprints;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.jvm.VisibleProperties;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.option.Settings;
import java.util.Collections;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A test with its seeds, its options and the environment that runs it.
 *
 * @param body  the body of the subject, shared by all seeds in this JVM
 * @param races the effect of a data race
 * @param property the requirements on all seeds together, if the test is a property
 * @param isShrunk whether its failures are shrunk; false if the user has asked for one seed or plan
 */
public record Trial(Subject subject, SimBody body, SweepPlan plan, RaceRules races, Settings settings,
        Surroundings around, Optional<PropertyRules> property, Searches searches, boolean isShrunk) {
    /** Returns a copy whose failures are shrunk. */
    public Trial withShrinking() {
        return new Trial(subject, body, plan, races, settings, around, property, searches, true);
    }
    /** Returns whether it runs one seed or plan. */
    public boolean isSingleSeed() {
        return plan.seeds().count() == 1;
    }

    /** Returns whether it is part of a flaky-test search, in which thousands of seeds can fail. */
    public boolean isFlakySearch() {
        return subject.isOrdinary() && settings.plainTests().flakySearch().isPresent();
    }

    /** Returns whether it sweeps as many seeds as its test declares. */
    public boolean hasDeclaredSeeds() {
        return (settings.mode() instanceof Mode.Sweep || settings.mode() instanceof Mode.Merge)
                && settings.overrides().seeds().isEmpty();
    }

    /** Prints a line where progress and summaries go. */
    public void print(String line) {
        around.console().err().println(line);
    }

    /** Prints a line about the subject. */
    public void say(String text) {
        print("detsim: %s: %s".formatted(subject.spoken(), text));
    }

    /** Prints a warning about the subject. */
    public void warn(String text) {
        print("detsim: warning: %s: %s".formatted(subject.spoken(), text));
    }

    /** Returns what its runs depend on apart from their seeds. */
    public Fingerprint fingerprint() {
        return Fingerprints.of(subject.type(), around.system())
                .with(VisibleProperties.of(around.system(), subject.isOrdinary()));
    }

    /** Runs its body in this JVM. */
    public RunResult runHere(RunOptions options) {
        return around.runner().run(options, body);
    }

    /** Returns whether its plan has options that this JVM lacks, so that every run needs another JVM. */
    public boolean needsOtherJvm() {
        return !fresh().equals(Conditions.SAME);
    }

    /** Returns whether the race detector can run in this JVM. With {@code detsim.forks}, no seed may. */
    public boolean detectsRacesHere() {
        return around.seesRaces() && !needsOtherJvm() && settings.execution().forks().isEmpty();
    }

    /** Returns the conditions of a fresh JVM in which its runs are the same. */
    public Conditions fresh() {
        return withPlanOptions(Conditions.SAME);
    }

    /** Returns these conditions with the options of the plan that this JVM lacks. */
    public Conditions withPlanOptions(Conditions conditions) {
        var planned = plan.each().plan().settings();
        var assertions = AssertionStatus.of(subject.type().getClassLoader()).toString();
        var properties = new TreeMap<>(JvmOptions.missingProperties(planned, System.getProperties()));
        if (plan.each().races().canFailARun() && !around.seesRaces()) {
            properties.put(JvmTuning.SEES_RACES, "true");
        }
        return conditions.with(new Conditions.Overrides(properties,
                planned.get(PlanSettings.Option.ASSERTIONS).filter(status -> !status.equals(assertions))));
    }

    /** Returns at most so many JVMs for its runs; empty if this JVM does. */
    public Optional<Forks> forks(SeedProcesses jvms, int most) {
        var wanted = settings.execution().forks();
        if (wanted.isEmpty() && !needsOtherJvm()) {
            return Optional.empty();
        }
        var needed = Math.min(wanted.orElse(1), most);
        return Optional.of(new Forks(jvms, subject, Collections.nCopies(needed, withPlanOptions(Conditions.FORK))));
    }

    /** Returns a copy that starts its JVMs through {@code jvms}. */
    public Trial with(SeedProcesses jvms) {
        return new Trial(subject, body, plan, races, settings, around.with(jvms), property, searches, isShrunk);
    }

    /** Returns a copy with other seeds. */
    public Trial with(SweepPlan others) {
        return new Trial(subject, body, others, races, settings, around, property, searches, isShrunk);
    }

    /** Returns a copy of a plan's trial that runs a variant of that plan. */
    public Trial with(RunPlan variant) {
        return with(new SweepPlan(plan.seeds(), plan.each().planned(variant), plan.dates(), plan.parallel(),
                plan.failures()));
    }

    /** Returns when the next progress line is due, if one was printed now. */
    public Deadline nextProgressLine() {
        var period = settings.output().progress();
        return period.isPositive() ? Deadline.after(period, around.clocks()::nanos) : Deadline.NONE;
    }

    /** Returns a copy whose reports and replay scripts have longer names. */
    public Trial withFileSuffix(String suffix) {
        var other = new Surroundings(around.runner(), around.jvms(), around.clocks(), around.console(),
                around.environment(), around.system(),
                around.start(), around.replays().withSuffix(suffix));
        return suffix.isEmpty() ? this
                : new Trial(subject, body, plan, races, settings, other, property, searches, isShrunk);
    }
}
