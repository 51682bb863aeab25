package dev.detsim.core.world.handling;

import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides the work of the main code into operations. An operation lasts from a call into the main code, by a test or a framework, until its
 * thread is seen outside that call. Use it in real mode.
 */
final class OperationTracker {
    /** Maximum number of operations that are followed back. A task that submits its successor has an endless chain. */
    private static final int LONGEST_CHAIN = 8;

    private final MainCode code;
    private final Clock clock;
    private final Map<Integer, Operation> running = new TreeMap<>();
    /** The step that has handed work to an idle thread. */
    private final Map<Integer, Step> handedOver = new HashMap<>(); // never iterated
    /** The threads that have read a request, or have been woken by one that has. */
    private final BitSet servers = new BitSet();
    /** The thread that has last woken the selector of a client's own thread. */
    private final Map<Integer, SimThread> drivers = new HashMap<>(); // never iterated
    private long sequence;
    private boolean hasClients;

    /** One call into the main code. */
    static final class Operation {
        final SimThread thread;
        final String entry;
        final long startNanos;
        /** Whether a test or a client waits for its result. */
        final boolean hasCaller;
        /** The step of another operation that has handed over this work, as to an executor. */
        final Optional<Step> parent;
        /** Whether its thread has been seen outside the call. */
        boolean hasEnded;
        private @Nullable Step latest;

        private Operation(SimThread thread, String entry, long startNanos, boolean hasCaller, Optional<Step> parent) {
            this.thread = thread;
            this.entry = entry;
            this.startNanos = startNanos;
            this.hasCaller = hasCaller;
            this.parent = parent;
        }
    }

    /** The consecutive events of an operation that have the same stack. {@code sequence} orders the steps of all operations. */
    record Step(Operation operation, long stack, long sequence) {
        /** Returns this step, followed by those that have handed over its work. */
        Stream<Step> withParents() {
            return Stream.iterate(Optional.of(this), Optional::isPresent, step -> step.orElseThrow().operation.parent)
                    .map(Optional::orElseThrow).limit(LONGEST_CHAIN);
        }
    }

    OperationTracker(MainCode code, Clock clock) {
        this.code = code;
        this.clock = clock;
    }

    /** Notes the stack of a thread, and returns its step; empty if the main code does not make that call. */
    Optional<Step> at(SimThread thread, OwnStack stack) {
        if (stack.entry().isEmpty()) {
            end(thread);
        }
        if (!stack.isOfMain()) {
            return Optional.empty();
        }
        Operation operation = running.get(thread.number);
        if (operation == null || !operation.entry.equals(stack.entry())) {
            end(thread);
            operation = new Operation(thread, stack.entry(), clock.now(),
                    !stack.callers().isEmpty() || servers.get(thread.number),
                    Optional.ofNullable(handedOver.remove(thread.number)).filter(_ -> stack.callers().isEmpty()));
            running.put(thread.number, operation);
        }
        if (operation.latest == null || operation.latest.stack != stack.id()) {
            operation.latest = new Step(operation, stack.id(), ++sequence);
        }
        return Optional.of(operation.latest);
    }

    private void end(SimThread thread) {
        Operation operation = running.remove(thread.number);
        if (operation != null) {
            operation.hasEnded = true;
        }
    }

    /** Notes that the main code sends a request, or hands work to another thread. */
    void delegates(OwnStack stack) {
        hasClients |= stack.isOfMain() && stack.isInLibrary();
    }

    /** Returns whether the main code has done that through a library, so that effects may follow. */
    boolean hasClients() {
        return hasClients;
    }

    /** Notes that a thread has woken the selector of a client's own thread, which then does its I/O. */
    void drives(SimThread user, SimThread clientThread) {
        drivers.put(clientThread.number, user);
    }

    /** Returns a thread that sends a request, and the thread that uses its client, if that is another one. */
    List<SimThread> withDriver(SimThread sender) {
        return Stream.concat(Stream.of(sender), Stream.ofNullable(drivers.get(sender.number))).toList();
    }

    /** Notes that a thread has read a request. */
    void serves(SimThread thread) {
        servers.set(thread.number);
    }

    /** Notes that a thread wakes or starts another one, at a step or outside the main code. */
    void wakes(SimThread waker, Optional<Step> step, SimThread woken) {
        if (step.isEmpty()) {
            handedOver.remove(woken.number);
            servers.set(woken.number, servers.get(woken.number) || servers.get(waker.number));
        } else if (!running.containsKey(woken.number) || isIdle(code.of(woken))) {
            end(woken);
            handedOver.put(woken.number, step.get());
        }
    }

    /** Returns whether another operation waits inside a library, so that the library's threads may be working for either. */
    @SuppressWarnings("ReferenceEquality")
    boolean hasRival(Step step) {
        for (Operation other : List.copyOf(running.values())) {
            if (other.thread != step.operation.thread) {
                OwnStack stack = code.of(other.thread);
                if (stack.entry().isEmpty()) {
                    end(other.thread);
                } else if (stack.isOfMain() && stack.isInLibrary() && !stack.isAtOwnSocket()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isIdle(OwnStack waiting) {
        return waiting.entry().isEmpty() || (waiting.isInMain() && waiting.jdkCall().matches(".*\\.(take|poll)\\w*"));
    }
}
