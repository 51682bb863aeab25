package dev.detsim.core.world.handling;

import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.injection.WorkOrigins;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the main code for which a library's thread makes a call. A client's thread is shared, so on an outgoing connection it works for the
 * latest code that has woken it, directly or through other such threads. Otherwise, it works for the code that has started it. Use it in real mode.
 */
final class Delegations {
    private final MainCode code;
    private final Threads threads;
    private final OperationTracker operations;
    private final WorkOrigins<Origin> starters = new WorkOrigins<>();
    private final WorkOrigins<Origin> wakers = new WorkOrigins<>();
    /** The thread that has made each thread runnable, or has last blocked while it was. */
    private final Map<Integer, SimThread> lastSignals = new HashMap<>(); // never iterated
    /** The threads that have run the project's code. */
    private final BitSet ofProject = new BitSet();
    /** The threads that a framework has woken since they got their origin, so that they may work for that framework. */
    private final BitSet shared = new BitSet();

    /** The project's thread and stack that have handed work to a library. */
    record Origin(SimThread thread, OwnStack stack, Optional<OperationTracker.Step> step) {
    }

    Delegations(MainCode code, Threads threads, OperationTracker operations) {
        this.operations = operations;
        this.code = code;
        this.threads = threads;
    }

    /** Notes that the running thread starts another one. */
    void starts(SimThread running, OwnStack stack, SimThread started) {
        handOver(new Origin(running, stack, operations.at(running, stack)), started, starters);
        wakes(running, stack, started);
    }

    /** Notes that the running thread wakes another one. */
    void wakes(SimThread running, OwnStack stack, SimThread woken) {
        lastSignals.put(woken.number, running);
        if (stack.isAtOwnSocket() && !ofProject.get(woken.number)) {
            operations.drives(running, woken);
        }
        operations.delegates(stack);
        var sender = new Origin(running, stack, operations.at(running, stack));
        operations.wakes(running, sender.step, woken);
        handOver(sender, woken, wakers);
        shared.set(woken.number, stack.own().isEmpty() && !wakers.originOf(running).equals(wakers.originOf(woken)));
    }

    /** Notes that a thread waits. It may have handed work to a library's thread that was runnable already, and so needed no wakeup. */
    void blocks(SimThread blocked) {
        var runnable = threads.list().stream().filter(other -> other.state.isReady() && other.process == blocked.process
                && !ofProject.get(other.number) && (isOnlyStarted(other) || !hasMainWorkFrom(other, blocked))).toList();
        if (runnable.isEmpty()) {
            return;
        }
        OwnStack stack = code.of(blocked);
        if (stack.own().isEmpty()) {
            if (wakers.originOf(blocked).filter(origin -> usesClient(origin.stack)).isPresent()) {
                runnable.stream().filter(this::isOnlyStarted).forEach(other -> wakers.passOn(blocked, other));
            }
        } else if (!stack.isAtOwnSocket()) {
            var origin = new Origin(blocked, stack, operations.at(blocked, stack));
            runnable.stream().filter(other -> usesClient(stack) || !hasMainWorkFrom(other, blocked)).forEach(other -> {
                wakers.assign(other, origin);
                shared.clear(other.number);
                lastSignals.put(other.number, blocked);
            });
        }
    }

    private static boolean usesClient(OwnStack stack) {
        return stack.isOfMain() && stack.isInLibrary();
    }

    /** Returns whether the main code has started a thread, and nothing else has handed it work since. A new client's thread has no request yet. */
    private boolean isOnlyStarted(SimThread worker) {
        Optional<OperationTracker.Step> start = starters.originOf(worker).flatMap(Origin::step);
        return start.isPresent() && start.equals(wakers.originOf(worker).flatMap(Origin::step));
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean hasMainWorkFrom(SimThread worker, SimThread sender) {
        return lastSignals.get(worker.number) == sender
                && wakers.originOf(worker).filter(origin -> origin.stack.isOfMain()).isPresent();
    }

    private void noteProjectCode(SimThread running, OwnStack stack) {
        if (!stack.own().isEmpty()) {
            ofProject.set(running.number);
        }
    }

    private void handOver(Origin sender, SimThread worker, WorkOrigins<Origin> known) {
        noteProjectCode(sender.thread, sender.stack);
        if (sender.stack.own().isEmpty()) {
            known.passOn(sender.thread, worker);
        } else {
            known.assign(worker, sender);
        }
    }

    /** Returns the running thread with its stack and its step, or with those of the main code for which it works. */
    Origin of(SimThread running, boolean isOutgoing) {
        OwnStack stack = code.here();
        noteProjectCode(running, stack);
        var own = new Origin(running, stack, operations.at(running, stack));
        return (isOutgoing ? wakers : starters).originOf(running)
                .filter(origin -> stack.own().isEmpty() && origin.stack.isOfMain())
                .map(origin -> new Origin(running, stack.workingFor(origin.stack),
                        origin.step.filter(step -> isOutgoing && !stack.isDriver() && !stack.isExempt()
                                && isCertain(running, origin, step))))
                .orElse(own);
    }

    /** A reactive library runs all pipelines of a process in the same threads, and most of their stages are woken by no code of the project. */
    private boolean isCertain(SimThread worker, Origin origin, OperationTracker.Step step) {
        boolean mayBeStale = shared.get(worker.number) || origin.stack.isReactive();
        return (!mayBeStale || isWaiting(origin)) && !operations.hasRival(step);
    }

    /** Returns the thread for which a library's thread makes an outgoing call, if it is still in the method that has asked for that call. */
    Optional<SimThread> waiterFor(SimThread running) {
        return wakers.originOf(running).filter(this::isWaiting).map(Origin::thread);
    }

    private boolean isWaiting(Origin origin) {
        OwnStack now = code.of(origin.thread);
        return now.isOfMain() && origin.stack.isOfMain() && OwnStack.isSameMethod(now.place(), origin.stack.place())
                && now.callers().equals(origin.stack.callers());
    }
}
