package dev.detsim.workload;

import dev.detsim.check.LockOp;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@code unlock} by one client. An attempt that has timed out continues in its own thread, so its call can release the lock that the
 * client's next attempt has acquired. A hold therefore lasts until any thread of the client begins a call. If an earlier call overlaps the
 * acquire or the hold, no release is recorded, and the checker lets that hold end at any time.
 */
final class Unlocks {
    /** The calls that have not returned, and have not yet excused a hold. A call that hangs forever thus excuses only one. */
    private final List<Thread> running = new ArrayList<>();
    private long ended;
    /** The thread that certainly holds the lock, unless it has been killed; null if there is none. */
    private @Nullable Thread holder;
    /** The value of {@link #ended} when the holder's acquire began. */
    private long endedBeforeHold;

    /** Performs and records an acquire, and returns its result. */
    boolean acquire(LockWorkload.Client client, Recorder<LockOp, Boolean> recorder) throws Exception {
        long endedBefore = ended;
        boolean isAcquired = recorder.query(LockOp.ACQUIRE, client::tryLock);
        if (isAcquired) {
            holder = running.stream().anyMatch(Thread::isAlive) ? null : Thread.currentThread();
            endedBeforeHold = endedBefore;
            running.clear();
        }
        return isAcquired;
    }

    /** Calls {@code unlock}, and records the call if it ends a certain hold. */
    void release(LockWorkload.Client client, Recorder<LockOp, Boolean> recorder) throws Exception {
        boolean endsHold = holder != null && holder.isAlive() && ended == endedBeforeHold;
        holder = null;
        if (endsHold) {
            recorder.command(LockOp.RELEASE, true, () -> call(client));
        } else {
            call(client);
        }
    }

    private void call(LockWorkload.Client client) throws Exception {
        running.add(Thread.currentThread());
        try {
            client.unlock();
        } finally {
            running.remove(Thread.currentThread());
            ended++;
        }
    }
}
