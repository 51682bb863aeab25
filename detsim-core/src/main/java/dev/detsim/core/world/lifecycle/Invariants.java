package dev.detsim.core.world.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.detsim.InvariantViolation;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Snapshot;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The invariants of a test, which the loop evaluates between two steps and after the last one. */
public final class Invariants {
    private final Clock clock;
    private final Threads threads;
    private final Stepper stepper;
    private final Processes processes;
    private final Outcome outcome;
    private final List<Invariant> all = new ArrayList<>();
    /** The number of steps when they were checked last: what timers do since then is no step of the code under test. */
    private long checked = -1;
    /** Whether the current step ends the test method, so that all invariants are due regardless of their periods. */
    private boolean endsTest;
    private boolean isTearingDown;

    /** The invariant that is being evaluated, or null. The watchdog reads it. */
    private @Nullable Invariant evaluating;
    /** The failure of an invariant whose carrier was replaced. */
    private volatile @Nullable Throwable blocked;

    /** Takes a carrier out of the loop after it was replaced. */
    static final class Replaced extends Error {
        private static final long serialVersionUID = 1L;
    }

    private record Invariant(String name, int every, BooleanSupplier holds, ConditionReads reads) {
        /** Avoids the division for the usual periods, because this runs after every step. */
        boolean isDueAt(long step) {
            return (Integer.bitCount(every) == 1 ? step & (every - 1) : step % every) == 0;
        }
    }

    public Invariants(Clock clock, Threads threads, Stepper stepper, Processes processes, Outcome outcome) {
        this.clock = clock;
        this.threads = threads;
        this.stepper = stepper;
        this.processes = processes;
        this.outcome = outcome;
    }

    public void add(String name, int every, BooleanSupplier holds) {
        if (every < 1) {
            throw new IllegalArgumentException("check interval of invariant [" + name + "] is [" + every + "] steps:"
                    + " expected 1 or more");
        }
        requireNonNull(name, "invariant name is [null]: expected a description");
        requireNonNull(holds, () -> "invariant [" + name + "] is [null]: expected a condition");
        all.add(new Invariant(name, every, holds, processes.copies.readsOf("invariant [" + name + "]", holds)));
    }

    /**
     * Lets another carrier end the run if an invariant waits for a lock that a thread of this world holds. That thread cannot run, so the
     * state is stable. The watchdog calls this, because the VM has no hook for a blocked platform thread.
     */
    public void rescueBlockedCarrier() {
        DetsimCarrier carrier = stepper.baton.holder();
        if (carrier.getState() == Thread.State.RUNNABLE || evaluating == null || blocked != null) {
            return;
        }
        long progress = stepper.progress();
        Invariant invariant = evaluating;
        Snapshot seen = Snapshot.of(carrier);
        if (invariant != null && seen != null && seen.waitsFor() != null) {
            BlockedRead wait = BlockedRead.of(threads, seen);
            if (wait.lock().isPresent() && stepper.progress() == progress && !carrier.worksForTheJvm()) {
                blocked = wait.error(invariant.reads.name());
                processes.abandonPeek();
                stepper.baton.replaceHolder();
            }
        }
    }

    /** Fails the run if the calling carrier has replaced a blocked one, and returns whether it has. */
    boolean failIfBlocked() {
        Throwable failure = blocked;
        if (failure == null || outcome.hasEnded()) {
            return false;
        }
        outcome.fail(failure);
        return true;
    }

    /** Returns the watcher of the static fields that conditions read. */
    public StaticCopies copies() {
        return processes.copies;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Ends the calling thread's step and checks all invariants, before teardown code can undo a violation. */
    public void checkBeforeTeardown() {
        SimThread caller = threads.running();
        if (caller != null && !caller.dead && !all.isEmpty()) {
            endsTest = true;
            stepper.leave(caller);
            stepper.unwinder.endIfDead(caller);
            isTearingDown = true;
        }
    }

    /** Checks the invariants that are due after this step. */
    void checkAfterStep() {
        if (checked != clock.steps() && !all.isEmpty()) {
            check(endsTest, false);
            endsTest = false;
        }
    }

    /** Checks all invariants after the body's last step, while the nodes are still alive. */
    void checkAtEnd() {
        if (outcome.failure() == null && !all.isEmpty()) {
            check(true, isTearingDown);
        }
    }

    private void check(boolean ignoresPeriods, boolean isTornDown) {
        checked = clock.steps();
        Throwable violation = null;
        DetsimCarrier me = stepper.baton.holder();
        me.enterWorld(processes.body().statics());
        try {
            for (int i = 0; i < all.size() && violation == null; i++) {
                Invariant invariant = all.get(i);
                violation = ignoresPeriods || invariant.isDueAt(checked) ? violation(invariant, isTornDown) : null;
            }
        } finally {
            me.exitWorld();
        }
        if (violation != null) {
            outcome.fail(violation);
        }
    }

    /** After teardown, a condition may throw only because its fixture is closed or null; then only assertions count. */
    private @Nullable Throwable violation(Invariant invariant, boolean isTornDown) {
        Throwable violation;
        evaluating = invariant;
        try {
            violation =
                    invariant.reads.evaluate(invariant.holds) ? null : new InvariantViolation(invariant.name, checked);
        } catch (Throwable e) {
            violation =
                    isTornDown && e instanceof Exception ? null : new InvariantViolation(invariant.name, checked, e);
        }
        evaluating = null;
        if (blocked != null) {
            throw new Replaced();
        }
        invariant.reads.evaluated(false);
        return violation == null ? null : invariant.reads.misread().<Throwable>map(error -> error).orElse(violation);
    }
}
