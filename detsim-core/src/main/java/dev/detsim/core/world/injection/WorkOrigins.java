package dev.detsim.core.world.injection;

import dev.detsim.core.vm.SimThread;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the code for which the threads of libraries work. That is the latest code that has woken a thread, directly or through other such threads.
 *
 * @param <T> a description of that code
 */
public final class WorkOrigins<T> {
    private final Map<Integer, Entry<T>> entries = new HashMap<>(); // never iterated
    private long sequence;

    private record Entry<T>(T origin, long sequence) {
    }

    /** Returns the code for which a thread works. */
    public Optional<T> originOf(SimThread thread) {
        return Optional.ofNullable(entries.get(thread.number)).map(Entry::origin);
    }

    /** Notes that a thread works for some code from now on. */
    public void assign(SimThread thread, T origin) {
        entries.put(thread.number, new Entry<>(origin, ++sequence));
    }

    /** Passes the origin of a thread on to one that it wakes, unless that one has a later origin. */
    public void passOn(SimThread waker, SimThread woken) {
        Entry<T> entry = entries.get(waker.number);
        if (entry != null) {
            entries.merge(woken.number, entry, (old, next) -> next.sequence > old.sequence ? next : old);
        }
    }
}
