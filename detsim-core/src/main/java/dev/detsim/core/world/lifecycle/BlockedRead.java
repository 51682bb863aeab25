package dev.detsim.core.world.lifecycle;

import dev.detsim.core.vm.Snapshot;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.vm.WaitFinder;
import java.util.List;
import java.util.Optional;

/**
 * The wait of an invariant or a peek. It cannot end, because no thread runs meanwhile.
 *
 * @param lock the lock and its holder, if a thread of the world holds it
 */
record BlockedRead(Optional<String> lock, List<StackTraceElement> stack) {
    /** Describes the wait of a thread. Call it in real mode, while no thread of the world runs. */
    static BlockedRead of(Threads threads, Snapshot waiting) {
        return new BlockedRead(new WaitFinder(threads.list()).heldLock(waiting.waitsFor()), List.of(waiting.stack()));
    }

    /** Returns the test's failure; {@code reader} names the invariant or the peek. */
    IllegalStateException error(String reader) {
        var error = new IllegalStateException(reader + " would wait" + lock.map(held -> " for " + held).orElse("")
                + ": expected code that only reads, because no thread runs meanwhile. Read the fields without a lock, or use"
                + " Node.call in the test method or in Sim.eventually");
        error.setStackTrace(stack.toArray(StackTraceElement[]::new));
        return error;
    }
}
