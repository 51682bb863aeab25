package dev.detsim.core.world.lifecycle;

import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.world.diagnostics.Causes;
import dev.detsim.core.world.diagnostics.Outcome;
import org.jspecify.annotations.Nullable;

/** The phases of a run: the test body starts, checks follow each step, and all processes are killed when the body ends or the run fails. */
public final class Lifecycle {
    private final Stepper stepper;
    private final Nodes nodes;
    private final Processes processes;
    private final Invariants invariants;
    private final Outcome outcome;
    private final ProgressChecks progress;
    private final Runnable lastCheck;
    private final Runnable onEnd;
    private boolean started;
    private @Nullable SimThread body;

    /** Creates the lifecycle of a run. At its end, {@code lastCheck} may fail the run, and {@code onEnd} runs before the processes are killed. */
    public Lifecycle(Stepper stepper, Nodes nodes, Processes processes, Invariants invariants, Outcome outcome,
            ProgressChecks progress, Runnable lastCheck, Runnable onEnd) {
        this.lastCheck = lastCheck;
        this.stepper = stepper;
        this.nodes = nodes;
        this.processes = processes;
        this.invariants = invariants;
        this.outcome = outcome;
        this.progress = progress;
        this.onEnd = onEnd;
    }

    /**
     * Runs the loop on a carrier that has received the baton, until the run is finished. The first carrier begins by running {@code setUp}
     * inside the world and starting {@code main} as the test body.
     */
    public void run(DetsimCarrier carrier, Runnable setUp, Runnable main) {
        try {
            if (!started) {
                started = true;
                carrier.enterWorld(processes.body().statics());
                setUp.run();
                body = nodes.startBody(main);
                carrier.exitWorld();
            } else if (invariants.failIfBlocked()) {
                afterStep();
            }
            stepper.loop(carrier);
        } catch (Invariants.Replaced _) {
            stepper.baton.awaitEnd(carrier);
        } catch (Throwable e) {
            outcome.fail(new IllegalStateException("the simulation itself failed: " + Causes.told(e), e));
        }
        stepper.baton.end();
    }

    /** Checks the run after a step, and moves it to its next phase if that is due. */
    public void afterStep() {
        if (outcome.hasEnded()) {
            if (!stepper.unwinder.isPending()) {
                stepper.finish();
            }
            return;
        }
        processes.checkReads();
        if (isRunning()) {
            invariants.checkAfterStep();
            if (progress.isOverTime()) {
                processes.checkDeadlocks();
                outcome.fail(progress.timeError());
            }
        }
        if (!isRunning()) {
            end(); // The loop's next move could advance the clock, or run a thread.
        }
    }

    /** Returns whether {@link #afterStep} would have nothing to do. */
    public boolean isIdle() {
        return !outcome.hasEnded() && isRunning() && invariants.isEmpty() && !progress.isOverTime();
    }

    /** Returns whether the run has ended, and only waits for its killed threads to unwind. */
    public boolean isEnding() {
        return outcome.hasEnded();
    }

    /** Handles the state in which no thread is ready and no timer is pending: a deadlock, unless the run is ending. */
    public void stalled() {
        if (outcome.hasEnded()) {
            stepper.finish();
        } else {
            outcome.fail(progress.deadlockError());
        }
    }

    private boolean isRunning() {
        return outcome.failure() == null && body != null && body.linked;
    }

    private void end() {
        invariants.checkAtEnd();
        processes.checkDeadlocks();
        if (outcome.failure() == null) {
            processes.copies.misread().ifPresent(outcome::fail);
        }
        lastCheck.run();
        progress.missedPlace().ifPresent(outcome::fail); // It comes last, because a corpus does not count it as a failure.
        outcome.end();
        onEnd.run();
        nodes.killAll();
    }
}
