package dev.detsim.tests.verdict;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.KeyValueWorkload;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** Stores that get large values. Two of them mishandle those above 64 KiB. */
class LargeValueSamples {
    private static final int BUFFER = 65_536;

    private final Map<String, String> map = new ConcurrentHashMap<>();

    @Simulation(seeds = 20)
    void keepsThem(Sim sim) throws Exception {
        workload((_, value) -> value).withCompareAndSet().largestValue(100_000).operations(30).run(sim);
    }

    @Simulation(seeds = 20)
    void cutsThem(Sim sim) throws Exception {
        workload(LargeValueSamples::cut).largestValue(1_000_000).run(sim);
    }

    @Simulation(seeds = 20)
    void getsNone(Sim sim) throws Exception {
        workload(LargeValueSamples::cut).run(sim);
    }

    @Simulation(seeds = 20)
    void dropsThem(Sim sim) throws Exception {
        workload((old, value) -> value.length() > BUFFER ? old : value).largestValue(1_000_000).run(sim);
    }

    private static String cut(String old, String value) {
        return value.substring(0, Math.min(value.length(), BUFFER));
    }

    private KeyValueWorkload workload(BinaryOperator<String> overwrite) {
        return new KeyValueWorkload(_ -> new KeyValueWorkload.Client() {
            @Override
            public @Nullable String get(String key) {
                return map.get(key);
            }

            @Override
            public void put(String key, String value) {
                map.merge(key, value, overwrite);
            }

            @Override
            public boolean compareAndSet(String key, @Nullable String expected, String value) {
                return expected == null ? Objects.isNull(map.putIfAbsent(key, value))
                        : map.replace(key, expected, value);
            }
        });
    }
}
