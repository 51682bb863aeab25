package dev.detsim.tests.margins;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/** Storage that all nodes reach at all times. It accepts writes only from the node that has opened it last. */
final class SharedStorage {
    private final AtomicReference<Contents> contents = new AtomicReference<>(new Contents(0, Map.of()));
    private final Set<Long> requests = ConcurrentHashMap.newKeySet();

    /** The data, and the number of times that the storage has been opened. */
    record Contents(long epoch, Map<String, String> data) {
        Contents with(String key, String value) {
            var changed = new HashMap<>(data);
            changed.put(key, value);
            return new Contents(epoch, changed);
        }
    }

    /** Records the number of a request, and returns false for a copy that the network has made. */
    boolean isNew(long request) {
        return requests.add(request);
    }

    /** Shuts out all earlier writers, and returns the contents. */
    Contents open() {
        return contents.updateAndGet(old -> new Contents(old.epoch + 1, old.data));
    }

    /** Replaces the contents, unless another node has opened the storage since. */
    boolean replace(Contents known, Contents next) {
        return contents.compareAndSet(known, next);
    }
}
