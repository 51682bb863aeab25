package dev.detsim.tests.workload;

import dev.detsim.workload.KeyValueWorkload;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A key-value store with a bug: each client caches its own writes. */
final class StaleCache {
    private StaleCache() {
    }

    static KeyValueWorkload keyValue(Server server) {
        var values = new TreeMap<String, String>();
        return new KeyValueWorkload(client -> new KeyValueWorkload.Client() {
            private final Map<String, String> cache = new TreeMap<>();

            @Override
            public @Nullable String get(String key) throws Exception {
                return cache.containsKey(key) ? cache.get(key) : server.call(() -> values.get(key));
            }

            @Override
            public void put(String key, String value) throws Exception {
                server.call(() -> values.put(key, value));
                cache.put(key, value);
            }

            @Override
            public boolean compareAndSet(String key, @Nullable String expected, String value) throws Exception {
                return server.call(() -> expected == null ? values.putIfAbsent(key, value) == null
                        : values.replace(key, expected, value));
            }
        }).withCompareAndSet();
    }
}
