package dev.detsim.tests.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import java.awt.Font;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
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

    static Optional<Path> anyFont() throws IOException {
        Path directory = Path.of("/usr/share/fonts");
        try (var files = Files.isDirectory(directory) ? Files.walk(directory) : Stream.<Path>empty()) {
            return files.filter(file -> file.toString().endsWith(".ttf")).sorted().findFirst();
        }
    }

    private static int startAJvm() throws IOException, InterruptedException {
        return new ProcessBuilder(AnotherJvm.tool("java"), "-version")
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

    static class WaitWithoutLoop {
        private boolean isDone;

        @Test
        @SuppressWarnings("WaitNotInLoop") // That is the bug.
        synchronized void waitsForTheWorker() throws InterruptedException {
            new Thread(this::finish).start();
            wait();
            assertTrue(isDone);
        }

        private synchronized void finish() {
            isDone = true;
            notifyAll();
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

    /** Only the last method of this class decides, because each one starts with a reset. */
    static class Resetting {
        @BeforeEach
        void reset() {
            System.clearProperty("findings.mode");
        }

        @Test
        void a() {
            assertNull(System.getProperty("findings.mode"));
        }

        @Test
        void b() {
            assertNull(System.setProperty("findings.mode", "strict"));
        }

        @Test
        void c() {
            assertNull(System.getProperty("findings.mode"));
        }
    }

    static class TwoVictims extends Victim {
        @Test
        void alsoExpectsTheDefaultMode() {
            assertNull(System.getProperty("findings.mode"));
        }
    }

    static class Leak {
        @Test
        void leavesAThread() {
            var flicker = new Thread(() -> {
                for (int i = 0; i < 100; i++) {
                    Raced.BUSY.incrementAndGet();
                    Raced.BUSY.decrementAndGet();
                    LockSupport.parkNanos(20_000);
                }
            });
            flicker.start();
            assertTrue(flicker.isDaemon() == Thread.currentThread().isDaemon());
        }
    }

    static class Raced {
        static final AtomicInteger BUSY = new AtomicInteger();

        @Test
        void findsItIdle() {
            for (int i = 0; i < 100; i++) {
                LockSupport.parkNanos(20_000);
                assertEquals(0, BUSY.get());
            }
        }
    }

    /** JUnit 4 orders methods by the hash codes of their names. */
    public static class OldPollution {
        @org.junit.Test
        public void a() {
            assertNull(System.setProperty("findings.mode", "strict"));
        }

        @org.junit.Test
        public void b() {
            assertNull(System.getProperty("findings.mode"));
        }
    }

    /** Two tests fail in a seed that is not the first to fail the class. */
    static class BySeed {
        private static boolean isSeed(int seed) {
            return Detsim.where().startsWith(seed + " ");
        }

        @Test
        void early() {
            assertFalse(isSeed(0));
        }

        @Test
        void late() {
            assertFalse(isSeed(2));
        }

        @Test
        void lateToo() {
            assertFalse(isSeed(2));
        }
    }

    @Disabled("shows that a skipped class causes no warning")
    static class Skipped extends Victim {
    }

    static class Endless {
        @Test
        void computes() throws InterruptedException {
            var isDone = new AtomicBoolean(!isSimulated());
            var worker = new Thread(() -> {
                while (!isDone.get()) {
                    Thread.onSpinWait();
                }
            });
            worker.start();
            worker.join();
            assertTrue(isDone.get());
        }

        @Test
        void isStillSimulated() {
            assertTrue(isSimulated());
        }
    }

    static class Fonts {
        @Test
        void loadsOne() throws Exception {
            byte[] font = Detsim.escape("reads a font of the host", () -> Files.readAllBytes(anyFont().orElseThrow()));
            try (var in = new ByteArrayInputStream(font)) {
                assertEquals(1, Font.createFont(Font.TRUETYPE_FONT, in).getSize());
            }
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
