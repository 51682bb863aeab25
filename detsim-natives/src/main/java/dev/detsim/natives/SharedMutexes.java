package dev.detsim.natives;

import dev.detsim.core.process.SimProcess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The mutexes in mapped files of one world. Several processes can use them, and each process numbers its threads from 1. */
final class SharedMutexes {
    /** Nothing wakes a waiter if the owner's process dies, so it looks again after this many nanoseconds. */
    private static final long POLL_NANOS = 10_000_000;

    final Waiters waiters = new Waiters();
    // Looked up by address, never iterated.
    private final Map<Long, SimProcess> owners = new HashMap<>();
    private final Set<Long> notRobust = new HashSet<>();

    static boolean includes(long address) {
        return DetsimMappedMemory.contains(address);
    }

    static SharedMutexes current() {
        DetsimWorld world = DetsimWorld.current();
        if (world.natives == null) {
            world.natives = new SharedMutexes();
        }
        return (SharedMutexes) world.natives;
    }

    private static SimProcess caller() {
        return (SimProcess) DetsimWorld.current().process();
    }

    void initialize(long mutex, boolean isRobust) {
        owners.remove(mutex);
        if (isRobust) {
            notRobust.remove(mutex);
        } else {
            notRobust.add(mutex);
        }
    }

    void locked(long mutex) {
        owners.put(mutex, caller());
    }

    boolean isOfCallingProcess(long mutex) {
        return owners.get(mutex) == caller();
    }

    /** Returns whether a locked mutex can be taken over, because it is robust and the process of its owner has ended. */
    boolean isAbandoned(long mutex) {
        SimProcess owner = owners.get(mutex);
        return (owner == null || !owner.alive()) && !notRobust.contains(mutex);
    }

    /** Waits until the mutex may be free. The thread that is woken may have been killed, so the wait always has a timeout. */
    void await(long mutex) {
        waiters.await(mutex, waiters.add(mutex), POLL_NANOS);
    }
}
