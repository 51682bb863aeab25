package dev.detsim.core.world.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.detsim.InvariantViolation;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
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

    private record Invariant(String name, int every, BooleanSupplier holds) {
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
        all.add(new Invariant(requireNonNull(name, "invariant name is [null]: expected a description"), every,
                requireNonNull(holds, () -> "invariant [" + name + "] is [null]: expected a condition")));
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
        try {
            return invariant.holds.getAsBoolean() ? null : new InvariantViolation(invariant.name, checked);
        } catch (Throwable e) {
            return isTornDown && e instanceof Exception ? null : new InvariantViolation(invariant.name, checked, e);
        }
    }
}
