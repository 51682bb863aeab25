package dev.detsim.junit.engine;

import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.JvmOptions;
import dev.detsim.runner.jvm.AssertionStatus;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Forks;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepPlan;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * A test, its seeds, and the environment that runs it.
 *
 * @param subject what runs
 * @param body    its body, shared by the worlds of this JVM
 * @param plan    the seeds, and the options of each run
 * @param around  all that the engine takes from outside itself
 */
record Trial(Subject subject, SimBody body, SweepPlan plan, Surroundings around) {
    /** Returns whether its plan has options that this JVM lacks, so that every run needs another JVM. */
    boolean needsOtherJvm() {
        return !fresh().equals(Conditions.SAME);
    }

    /** The conditions of another JVM in which its runs are the same. */
    Conditions fresh() {
        return withPlanOptions(Conditions.SAME);
    }

    /** Returns these conditions with the options of the plan that this JVM lacks. */
    Conditions withPlanOptions(Conditions conditions) {
        var settings = plan.each().plan().settings();
        var assertions = AssertionStatus.of(subject.type().getClassLoader()).toString();
        var properties = new TreeMap<>(JvmOptions.missingProperties(settings, System.getProperties()));
        if (plan.each().races().mode() == RaceRules.Mode.STALE) {
            properties.put(Conditions.SEES_RACES_PROPERTY, "true");
        }
        return conditions.with(new Conditions.Overrides(properties,
                settings.get(PlanSettings.Option.ASSERTIONS).filter(status -> !status.equals(assertions))));
    }

    /** The JVMs that run its seeds, {@code wanted} of them at most; empty if this one does. */
    Optional<Forks> forks(SeedProcesses jvms, OptionalInt wanted) {
        if (wanted.isEmpty() && !needsOtherJvm()) {
            return Optional.empty();
        }
        var needed = Math.min(wanted.orElse(1), plan.seeds().count());
        return Optional.of(new Forks(jvms, subject,
                Collections.nCopies(needed, withPlanOptions(Conditions.FORK))));
    }

    /** The same, where something else starts JVMs. */
    Trial with(SeedProcesses jvms) {
        return new Trial(subject, body, plan, around.with(jvms));
    }

    /** The same with other seeds. */
    Trial with(SweepPlan others) {
        return new Trial(subject, body, others, around);
    }
}
