package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.runner.sweep.Listener;
import dev.detsim.runner.sweep.Tally;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * A listener that hands on each result besides.
 *
 * @param listener is told how the sweep goes
 * @param each     gets the results
 */
record Told(Listener listener, Consumer<RunResult> each) implements Listener {
    @Override
    public void ran(RunResult result) {
        each.accept(result);
        listener.ran(result);
    }

    @Override
    public void went(Tally tally) {
        listener.went(tally);
    }

    @Override
    public Duration patience() {
        return listener.patience();
    }
}
