package dev.detsim.runner.plan;

import dev.detsim.Delays;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import java.util.List;
import java.util.Optional;

/** The run of a seed without faults, delays or preemptions: each thread runs until it blocks. */
public final class UndisturbedRun {
    private UndisturbedRun() {
    }

    /** Returns the options of that run. */
    public static RunOptions of(RunOptions options) {
        return options.planned(of(options.plan(), new SwitchRates(0, 0, 0)));
    }

    /** Returns the plan of that run, with these scheduling points. */
    public static RunPlan of(RunPlan plan, SwitchRates points) {
        return plan.struck(List.of()).scheduled(new ThreadPlan(Optional.of(points), List.of(), Delays.NONE,
                Optional.of(List.of()), Optional.empty(), true));
    }

    /** Returns the run from which an exhaustive search starts: that of a trial's first seed, with these scheduling points and no output. */
    public static RunOptions baseOf(Trial trial, SwitchRates points) {
        var first = trial.plan().options(trial.plan().seeds().at(0));
        var plan = first.plan().onProcessors(first.plan().processors().orElse(RunPlan.USUAL_PROCESSORS));
        plan = plan.with(plan.settings().with(PlanSettings.Option.ACCEPTS,
                trial.searches().errorReplies() ? "deferred" : ""));
        return first.planned(of(plan, points)).shown(Printing.NOTHING);
    }
}
