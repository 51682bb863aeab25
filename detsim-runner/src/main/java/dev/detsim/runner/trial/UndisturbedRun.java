package dev.detsim.runner.trial;

import dev.detsim.Delays;
import dev.detsim.core.plan.RunOptions;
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
        return options.planned(options.plan().struck(List.of())
                .scheduled(new ThreadPlan(Optional.of(new SwitchRates(0, 0, 0)), List.of(), Delays.NONE,
                        Optional.of(List.of()), Optional.empty(), true)));
    }
}
