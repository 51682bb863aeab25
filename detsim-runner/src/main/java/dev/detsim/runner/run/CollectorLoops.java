package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Limit;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.RunStatus;
import java.util.List;
import java.util.function.Function;

/**
 * Ends the runs of a plain test that allocates in a loop until the garbage collector acts. Such a loop would take hours to reach the time
 * limit. A run that polls for the time of the watchdog is stopped, and fails if its test passes much sooner with the collector. Otherwise
 * the loop is only slow, and the run is repeated without that stop.
 */
final class CollectorLoops {
    /** The factor by which the collector must shorten the loop, so that noise cannot decide. */
    private static final int SPEED_UP = 4;

    private final Function<RunOptions, RunResult> runner;
    private volatile boolean hasSlowLoop;

    CollectorLoops(Function<RunOptions, RunResult> runner) {
        this.runner = runner;
    }

    RunResult run(RunOptions options) {
        if (hasSlowLoop) {
            return runner.apply(options);
        }
        var run = runner.apply(options.pollingAtMost(options.watchdog()));
        if (run.status() != RunStatus.POLLED_TOO_LONG || !options.lifted().isEmpty()
                || endsWithCollector(options, run)) {
            return run;
        }
        hasSlowLoop = true;
        return runner.apply(options);
    }

    private boolean endsWithCollector(RunOptions options, RunResult stopped) {
        var lifted = runner.apply(options.shown(Printing.NOTHING).lifting(List.of(Limit.NO_COLLECTOR))
                .pollingAtMost(options.watchdog().dividedBy(SPEED_UP)));
        return stopped.tests().keySet().stream().filter(test -> Sweep.isStuck(stopped.of(test)))
                .anyMatch(test -> lifted.tests().containsKey(test) && lifted.of(test).passed());
    }
}
