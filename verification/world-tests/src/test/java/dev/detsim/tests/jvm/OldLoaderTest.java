package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A class loader of the program that is older than the worlds loads its classes in the first run that needs them. */
class OldLoaderTest {
    private static final int MEMBERS = 3;

    /** Has threads, and classes that they need while others run. */
    public static final class Guest implements Callable<Map<String, Integer>> {
        @Override
        public Map<String, Integer> call() throws Exception {
            Map<String, Integer> counts = new ConcurrentHashMap<>();
            try (var pool = Executors.newFixedThreadPool(MEMBERS)) {
                for (var word : Words.ALL) {
                    pool.submit(() -> counts.merge(word, 1, Integer::sum)).get();
                }
            }
            return counts;
        }
    }

    private static final class Words {
        private static final List<String> ALL = List.of("one", "two", "two");
    }

    private static RunResult run(long seed, ClassLoader loader) {
        return Simulator.seed(seed).run(sim -> {
            var guest = (Callable<?>) loader.loadClass(Guest.class.getName()).getConstructor().newInstance();
            assertThat(guest.call()).isEqualTo(Map.of("one", 1, "two", 2));
        });
    }

    @Test
    void theRunThatLoadsThemIsLikeTheNext() throws Exception {
        URL[] classes = {Guest.class.getProtectionDomain().getCodeSource().getLocation()};
        try (var loader = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
            var first = run(1, loader);
            assertThat(first.failure()).isEmpty();
            assertThat(run(1, loader).hash()).isEqualTo(first.hash()).isNotEqualTo(run(2, loader).hash());
        }
    }
}
