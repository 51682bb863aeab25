package dev.detsim.core.world.handling;

import dev.detsim.core.vm.SimThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The locks and permits that threads have acquired, and not released. Use it in real mode. */
@SuppressWarnings("ReferenceEquality") // An identity hash would stay with the lock.
final class HeldLocks {
    /** Maximum number of the holds, beyond which a new one replaces the oldest of its kind. Permits that serve as signals are never released. */
    private static final int MOST = 256;
    /** Number of acquisitions whose stacks are captured. Later ones count as made at the error. */
    private static final int MOST_STACKS = 5_000;

    private final MainCode code;
    private final TestCalls tests;
    private final List<Hold> holds = new ArrayList<>();
    private int stacks;

    private record Hold(Object synchronizer, String what, SimThread thread, long sequence, Optional<Throwable> trace) {
    }

    HeldLocks(MainCode code, TestCalls tests) {
        this.code = code;
        this.tests = tests;
    }

    void acquired(SimThread thread, Object synchronizer, String what) {
        if (holds.size() >= MOST) {
            var same = holds.stream().filter(hold -> hold.what.equals(what)).toList();
            holds.removeIf(hold -> same.size() == MOST && hold == same.getFirst());
        }
        holds.add(new Hold(synchronizer, what, thread, tests.sequence(),
                stacks++ < MOST_STACKS ? Optional.of(new Throwable()) : Optional.empty()));
    }

    /** Removes the thread's latest hold, or else that of another thread, because any thread can return a permit. */
    void releases(SimThread thread, Object synchronizer) {
        int found = -1;
        for (int index = 0; index < holds.size(); index++) {
            Hold hold = holds.get(index);
            if (hold.synchronizer == synchronizer && (found < 0 || hold.thread == thread)) {
                found = index;
            }
        }
        if (found >= 0) {
            holds.remove(found);
        }
    }

    /** Returns those of the main code. One without a stack counts only if it belongs to the thread of an error. */
    Stream<Resource> list(Optional<ErrorPath> error) {
        return holds.stream().flatMap(hold -> hold.trace.map(code::of)
                .or(() -> error.filter(path -> path.thread == hold.thread && hold.what.equals("lock")
                        && hold.sequence <= path.sequence).map(path -> path.stack))
                .filter(OwnStack::isOfMain)
                .map(stack -> new Resource(hold.what.equals("permit") ? Resource.Kind.PERMIT : Resource.Kind.LOCK,
                        hold.what, hold.synchronizer,
                        hold.thread, stack, hold.sequence))
                .filter(Resource::isOpen).stream());
    }
}
