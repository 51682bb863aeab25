package dev.detsim.core.world.lifecycle;

import static java.util.Objects.requireNonNull;

import dev.detsim.DeadlockError;
import dev.detsim.core.driver.Host;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.schedule.Throttle;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The operations on a world's processes: finding the caller's process, starting threads, pausing and killing. */
public final class Processes {
    /** The reads of {@code Node.peek}. */
    public final Peeks peeks;
    /** The static fields that conditions read. */
    public final StaticCopies copies;
    private final List<SimProcess> live = new ArrayList<>();
    private final Threads threads;
    private final Stepper stepper;
    private final Outcome outcome;
    private @Nullable SimProcess body;
    private @Nullable SimProcess spawning;

    /** Creates the operations for a world that has no process yet. */
    public Processes(Threads threads, Stepper stepper, Outcome outcome) {
        this.threads = threads;
        this.stepper = stepper;
        this.outcome = outcome;
        peeks = new Peeks(threads, this);
        copies = new StaticCopies(this);
    }

    /** Notes a new process. */
    public void add(SimProcess process) {
        live.add(process);
    }

    /** Returns the processes that have not been killed. */
    List<SimProcess> live() {
        return live;
    }

    /** Sets the process of the test body. Call once, before the world starts. */
    public void setBody(SimProcess process) {
        body = process;
    }

    /** Returns the process of the test body. */
    public SimProcess body() {
        return requireNonNull(body, "bug in detsim: the test body has no process yet");
    }

    /** Returns the process given to an active {@link #spawnIn}, else the calling thread's process, else that of the test body. */
    public SimProcess current() {
        SimThread thread = threads.running();
        return spawning != null ? spawning : thread != null ? thread.process : body();
    }

    /** Runs an action with the static fields of a process. Threads that the action creates belong to that process. */
    public <T> T spawnIn(SimProcess process, Supplier<T> action) {
        SimProcess before = spawning;
        DetsimCarrier carrier = DetsimCarrier.current();
        boolean inLoop = carrier.current == null && carrier.inside == null;
        DetsimHolderTable caller = inLoop ? carrier.enterWorld(process.statics()) : process.statics().enter();
        spawning = process;
        try {
            return action.get();
        } finally {
            caller.enter();
            spawning = before;
            if (inLoop) {
                carrier.exitWorld();
            }
        }
    }

    /** Kills the threads of a process. The caller resumes when they have ended, or ends with them. */
    public void kill(SimProcess process) {
        if (!outcome.hasEnded()) {
            checkDeadlocks();
            copies.compare();
        }
        live.remove(process);
        process.end();
        stepper.unwinder.kill(process);
        if (!outcome.hasEnded()) {
            stepper.unwinder.releaseWhenGone(process);
        }
        SimThread caller = threads.running();
        if (caller != null) {
            if (!caller.dead) {
                stepper.yieldNow(caller);
            }
            stepper.unwinder.endIfDead(caller);
        }
    }

    /** Fails the run if the last step has ended inside a peek, and compares the static fields that conditions have read. */
    void checkReads() {
        IllegalStateException wait = peeks.waitError();
        if (wait != null) {
            spawning = null;
            outcome.fail(wait);
        }
        copies.afterStep();
    }

    /** Forgets the peek of an invariant that will not return. */
    void abandonPeek() {
        spawning = null;
    }

    /** Fails the run if some threads are deadlocked, even while others still run. A kill would destroy the evidence. */
    void checkDeadlocks() {
        DeadlockError deadlock = stepper.deadlocks.find();
        if (deadlock != null) {
            outcome.fail(deadlock);
        }
    }

    /**
     * Fails the run because the test body has thrown. If threads are deadlocked, that is reported instead: the test has probably
     * only timed out waiting for them, and one bug should look the same however it is noticed.
     */
    public void bodyFailed(Throwable thrown) {
        DeadlockError deadlock = outcome.failure() == null ? stepper.deadlocks.find() : null;
        if (deadlock != null) {
            deadlock.addSuppressed(thrown);
            outcome.fail(deadlock);
        }
        outcome.fail(thrown);
    }

    /** Adjusts the wall-clock deadlines of a host's threads after its clock has jumped by this many nanoseconds. */
    public void clockJumped(Host host, long nanos) {
        threads.forEach(thread -> {
            if (thread.process.host() == host) {
                thread.clockJumped(nanos);
            }
        });
    }

    /** Returns the throttle, which a restart must ask. */
    public Throttle throttle() {
        return stepper.turns.throttle();
    }

    /** Pauses the threads of a process until each pause has been matched by a {@link #resume}. */
    public void pause(SimProcess process) {
        stepper.turns.pause(process.state());
        process.errorClock().stall(stepper.clock.now());
        SimThread caller = threads.running();
        if (caller != null && caller.process == process) {
            stepper.yieldNow(caller);
        }
    }

    /** Ends one pause, and returns the number of threads that would have run during it. */
    public int resume(SimProcess process) {
        process.errorClock().resume(stepper.clock.now());
        return stepper.turns.resume(process.state());
    }
}
