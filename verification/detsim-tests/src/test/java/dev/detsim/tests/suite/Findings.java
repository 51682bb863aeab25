package dev.detsim.tests.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Plain tests with one failure of each class. Their names keep the build from running them directly. */
final class Findings {
    private Findings() {
    }

    static boolean isSimulated() {
        return !Detsim.where().isEmpty();
    }

    private static int startAJvm() throws IOException, InterruptedException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-version")
                .start().waitFor();
    }

    static class Race {
        @Test
        void sellsOneSeat() throws InterruptedException {
            for (int round = 0; round < 20; round++) {
                var seats = new AtomicInteger(1);
                Runnable book = () -> {
                    if (seats.get() > 0) {
                        seats.decrementAndGet();
                    }
                };
                var other = new Thread(book);
                other.start();
                book.run();
                other.join();
                assertEquals(0, seats.get());
            }
        }
    }

    static class Sleep {
        @Test
        void waitsLongEnough() throws InterruptedException {
            var isDone = new AtomicBoolean();
            new Thread(() -> isDone.set(true)).start();
            Thread.sleep(2);
            assertTrue(isDone.get());
        }
    }

    static class WeakCache {
        @Test
        void dropsAnUnusedKey() {
            var cache = new WeakHashMap<Object, String>();
            cache.put(new Object(), "value");
            for (int attempt = 0; attempt < 100 && !cache.isEmpty(); attempt++) {
                System.gc();
            }
            assertEquals(0, cache.size());
        }
    }

    static class Broken {
        @Test
        void adds() {
            assertEquals(3, 1 + 1);
        }

        @Test
        void subtracts() {
            assertEquals(0, 1 - 1);
        }
    }

    static class OneProcess extends Race {
        @Test
        void startsAProcess() throws IOException, InterruptedException {
            assertEquals(0, startAJvm());
        }

        @Test
        void isStillSimulated() {
            assertTrue(isSimulated());
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class OrderedProcess {
        private static int status = -1;

        @Test
        void first() throws IOException, InterruptedException {
            status = startAJvm();
        }

        @Test
        void second() {
            assertEquals(0, status);
        }
    }

    public static class OldOneProcess {
        @org.junit.Test
        public void startsAProcess() throws IOException, InterruptedException {
            assertEquals(0, startAJvm());
        }

        @org.junit.Test
        public void isStillSimulated() {
            assertTrue(isSimulated());
        }
    }

    /** System properties belong to a simulated process, as static fields do. */
    static class Polluter {
        @Test
        void switchesTheMode() {
            assertNull(System.setProperty("findings.mode", "strict"));
        }

        @Test
        void harmless() {
            assertEquals(2, 1 + 1);
        }
    }

    static class Victim {
        @Test
        void expectsTheDefaultMode() {
            assertNull(System.getProperty("findings.mode"));
        }
    }

    /** One of the two orders fails, whichever JUnit chooses. */
    public static class OldCache {
        private static final List<String> CACHE = new ArrayList<>();

        @org.junit.Test
        public void fills() {
            assertTrue(CACHE.add("key"));
        }

        @org.junit.Test
        public void hits() {
            assertTrue(CACHE.contains("key"));
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Scenario {
        private static boolean isOpen;

        @Test
        void first() {
            assertTrue(!isOpen);
            isOpen = true;
        }

        @Test
        void second() {
            assertTrue(isOpen);
        }
    }

    static class Simulations {
        @Simulation(seeds = 100_000_000)
        void stress(Sim sim) {
            assertTrue(sim.seed() >= 0);
        }

        @Simulation(seeds = 5)
        void failsInTwoWays(Sim sim) {
            if (sim.seed() == 1) {
                throw new IllegalStateException("known " + sim.seed());
            }
            assertTrue(sim.seed() != 3, "new");
        }
    }
}
