package dev.detsim.core.run;

import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.lifecycle.ConditionReads;
import dev.detsim.core.world.lifecycle.StaticCopies;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A condition that a test waits for. */
final class Goal {
    private final String name;
    private final BooleanSupplier holds;
    private final ConditionReads reads;
    private final @Nullable SimThread thread;
    /** What the condition has last complained of; null if it was just false. */
    private @Nullable AssertionError missing;

    Goal(String name, BooleanSupplier holds, StaticCopies copies, @Nullable SimThread thread) {
        this.thread = thread;
        reads = copies.readsOf("the condition of eventually [" + name + "]", holds);
        this.name = name;
        this.holds = holds;
    }

    /** Whether the condition is true by now. An assertion that fails in it may hold later; any other error is a mistake of the test. */
    boolean isReached() {
        missing = null;
        int wakeups = wakeups();
        try {
            try {
                return reads.evaluate(holds);
            } finally {
                reads.evaluated(wakeups() != wakeups);
            }
        } catch (AssertionError e) {
            missing = e;
            return false;
        } catch (ProcessKilled e) {
            throw e;
        } catch (RuntimeException | Error e) {
            failIfMisread();
            throw new AssertionError("the condition of eventually [" + name + "] threw: " + e, e);
        }
    }

    private int wakeups() {
        return thread == null ? 0 : thread.wakeups;
    }

    private void failIfMisread() {
        var misread = reads.misread();
        if (misread.isPresent()) {
            throw misread.get();
        }
    }

    /** The failure of a test that has waited in vain. */
    AssertionError missed(Duration within) {
        failIfMisread();
        String text = "condition [" + name + "] did not become true within " + Durations.text(within.toNanos())
                + " of virtual"
                + " time";
        return missing == null ? new AssertionError(text)
                : new AssertionError(text + ": " + missing.getMessage(), missing);
    }
}
