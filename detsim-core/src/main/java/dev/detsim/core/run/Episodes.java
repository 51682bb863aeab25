package dev.detsim.core.run;

import dev.detsim.Episode;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.injection.Choices;
import java.util.function.IntConsumer;

/** Runs the episodes of a test. Each is an operation, so that a plan can leave it out. */
final class Episodes {
    private final Choices choices;
    private final RunLog log;
    private final IntConsumer start;
    private final Runnable heal;
    /** The number of the latest episode. It continues across calls, so that no two episodes get the same random numbers. */
    private int latest;
    private boolean isRunning;
    private int faultCalls;

    Episodes(Choices choices, RunLog log, IntConsumer start, Runnable heal) {
        this.choices = choices;
        this.log = log;
        this.start = start;
        this.heal = heal;
    }

    void run(int count, Episode episode) throws Exception {
        if (count < 1) {
            throw new IllegalArgumentException("the number of episodes is [" + count + "]: expected 1 or more");
        }
        if (isRunning) {
            throw new IllegalStateException(
                    "episodes was called during episode [" + latest
                            + "]: episodes cannot be nested. Use a loop instead");
        }
        for (int i = 0; i < count; i++) {
            if (choices.does(RunPlan.episodeName(++latest))) {
                runLatest(episode);
            }
        }
    }

    private void runLatest(Episode episode) throws Exception {
        isRunning = true;
        faultCalls = 0;
        log.count(CounterNames.EPISODES, 1);
        log.inEpisode(latest);
        start.accept(latest);
        try {
            episode.run(latest);
        } finally {
            isRunning = false;
        }
        heal.run();
        log.inEpisode(0);
    }

    /** Returns the name of the random stream for the next call of {@code Sim.faults}. */
    String nextFaultStream() {
        return isRunning ? "faults " + ++faultCalls + " of episode " + latest : "faults";
    }
}
