package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.LockChecker;
import dev.detsim.check.LockOp;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Acquires, holds and releases one lock, and finds two clients that hold it at the same time. See {@link LockChecker}. */
public final class LockWorkload extends Workload<LockWorkload.Client, LockOp, Boolean> {

    /** The operations of the lock. The thread that acquires it also releases it. */
    public interface Client extends WorkloadClient {
        /**
         * Tries to acquire the lock. It may wait, but for less than half of the {@linkplain Workload#timeout timeout}.
         *
         * @return whether this client now holds the lock
         * @throws Exception if the outcome is unknown
         */
        boolean tryLock() throws Exception;

        /**
         * Releases the lock. It is also called after {@code tryLock} has thrown, because that call may have succeeded.
         *
         * @throws Exception if the outcome is unknown
         */
        void unlock() throws Exception;
    }

    /**
     * Creates the workload.
     *
     * @param connector opens a client
     */
    public LockWorkload(Connector<Client> connector) {
        super(connector);
    }

    @Override
    Task<Client, LockOp, Boolean> next(Turn turn) {
        long nanos = (long) (Math.min(options.interval(), options.timeout.toNanos() / 4) * turn.random().nextDouble());
        return new Task<>("lock", (client, recorder) -> {
            if (!acquire(client, recorder)) {
                return false;
            }
            try {
                TimeUnit.NANOSECONDS.sleep(nanos);
            } catch (InterruptedException timedOut) {
                // The lock must be released all the same.
            }
            recorder.unlocks.release(client, recorder);
            return true;
        });
    }

    private static boolean acquire(Client client, Recorder<LockOp, Boolean> recorder) throws Exception {
        try {
            return recorder.unlocks.acquire(client, recorder);
        } catch (Exception unknown) {
            try {
                recorder.unlocks.release(client, recorder);
            } catch (Exception notHeld) {
                // The acquire had no effect, or the system is still unavailable.
                FailedAssertions.throwFrom(notHeld);
            }
            throw unknown;
        }
    }

    @Override
    List<Anomaly> check(History<LockOp, Boolean> history) {
        return LockChecker.check(history);
    }
}
