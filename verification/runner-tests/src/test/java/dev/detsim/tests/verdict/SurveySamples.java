package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The programs of {@link SurveyTest}. */
final class SurveySamples {
    private SurveySamples() {
    }

    /** Each test has one way to see its seed, and fails under some seeds. */
    static final class Broken {
        @Test
        void randomNumber() {
            assertNotEquals(0, new Random().nextInt(4));
        }

        @Test
        void threadLocalRandom() {
            assertNotEquals(0, ThreadLocalRandom.current().nextInt(4));
        }

        @Test
        void uuid() {
            assertFalse(UUID.randomUUID().toString().matches("[0-3].*"));
        }

        @Test
        void randomDevice() throws IOException {
            try (var device = Files.newInputStream(Path.of("/dev/urandom"))) {
                assertTrue(device.read() > 64);
            }
        }

        @Test
        void buggify() {
            assertFalse(Detsim.buggify());
        }

        @Test
        void numberOfTheSeed() {
            assertFalse(Detsim.where().startsWith("7 "));
        }

        @Test
        void date() {
            assertTrue(System.currentTimeMillis() < Long.getLong("verdict.latest"));
        }

        @Test
        void uptime() {
            assertTrue(System.nanoTime() > Duration.ofHours(1).toNanos());
        }

        @Test
        void identityHashOrder() {
            Object first = new Object();
            var all = new HashSet<>(List.of(first, new Object(), new Object()));
            assertNotEquals(first, all.iterator().next());
        }

        @Test
        void orderOfSet() {
            assertNotEquals("a", Set.of("a", "b", "c").iterator().next());
        }

        @Test
        void orderOfAConstant() {
            assertNotEquals("a,b,c", Constants.HEADER);
        }

        @Test
        void orderOfEnumConstants() {
            assertNotEquals(DayOfWeek.MONDAY,
                    new HashSet<>(List.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)).iterator().next());
        }

        @Test
        void orderOfAnExistingDirectory() {
            assertNotEquals("java", new File("src/test").listFiles()[0].getName());
        }

        @Test
        void processors() {
            assertEquals(4, Runtime.getRuntime().availableProcessors());
        }

        @Test
        void orderOfDirectory() throws IOException {
            Path directory = Files.createDirectory(Path.of("/tmp/detsim-survey-sample"));
            for (String name : List.of("a", "b", "c")) {
                Files.createFile(directory.resolve(name));
            }
            assertNotEquals("a", directory.toFile().list()[0]);
        }

        @Test
        void threadThatStartsLate() throws InterruptedException {
            Thread.sleep(Duration.ofMinutes(5));
            var seats = new AtomicInteger(1);
            Runnable book = () -> seats.addAndGet(seats.get() > 0 ? -1 : 0);
            var other = new Thread(book);
            other.start();
            book.run();
            other.join();
            assertEquals(0, seats.get());
        }
    }

    private static final class Constants {
        static final String HEADER = String.join(",", Set.of("a", "b", "c"));
    }

    /** Only JUnit uses the seed, to order the methods. */
    @TestMethodOrder(MethodOrderer.Random.class)
    static final class RandomOrder {
        private static boolean isOpen;

        @Test
        void opens() {
            isOpen = true;
        }

        @Test
        void other() {
            assertEquals(1, List.of(1).size());
        }

        @Test
        void needsIt() {
            assertTrue(isOpen);
        }
    }

    /** Only JUnit lists the set. */
    static final class UnorderedArguments {
        private static int calls;

        static Set<String> names() {
            return Set.of("a", "b", "c");
        }

        @ParameterizedTest
        @MethodSource("names")
        void needsAnOrder(String name) {
            assertFalse(calls++ == 0 && name.equals("a"));
        }
    }

    /** Nothing here depends on the seed. */
    static final class Pure {
        @Test
        void writesAFile() throws IOException {
            try (var file = new RandomAccessFile("/tmp/detsim-survey-sample.txt", "rw")) {
                file.write(1);
                assertEquals(1, file.length());
            }
        }

        @Test
        void listsOneFile() throws IOException {
            var directory = new File("/tmp/detsim-survey-listed");
            assertTrue(directory.mkdir() && new File(directory, "a").createNewFile());
            assertEquals("a", directory.list()[0]);
        }

        @Test
        @SuppressWarnings("UnnecessaryAsync") // Resizing this map reads the number of processors.
        void growsAConcurrentMap() {
            var squares = new ConcurrentHashMap<Integer, Integer>();
            for (int i = 0; i < 100; i++) {
                squares.put(i, i * i);
            }
            assertEquals(100, squares.size());
        }

        @ParameterizedTest
        @ValueSource(strings = {"a", "b"})
        void hashesByValue(String key) {
            var counts = new HashMap<String, Integer>();
            counts.put(key, 1);
            assertEquals(List.of(key), List.copyOf(counts.keySet()));
        }

        @Test
        void dependsOnTheLocale() {
            assertEquals("1.5", String.format(Locale.getDefault(), "%.1f", 1.5));
        }
    }

    /** Unlike a plain test, a simulation gets its locale from the seed. */
    static final class Localized {
        @Simulation(seeds = 200)
        void dependsOnTheLocale() {
            assertEquals("1.5", String.format(Locale.getDefault(), "%.1f", 1.5));
        }
    }

    /** All tests pass. */
    static final class Threads {
        private int count;

        @Test
        @Timeout(5)
        void onlyJUnitHasOne() {
            count++;
        }

        @Test
        void otherRunsOnlyTheJdk() throws InterruptedException {
            var other = new Thread();
            other.start();
            count++;
            other.join();
        }

        @Test
        void raceOnAField() throws InterruptedException {
            race(() -> count++);
        }

        @Test
        void raceOnAnObjectOfTheJdk() throws InterruptedException {
            var text = new StringBuilder();
            race(() -> text.append('a'));
        }

        @Test
        void raceAfterWorkAlone() throws InterruptedException {
            var first = new Thread(() -> count++);
            first.start();
            first.join();
            count++;
            race(() -> count++);
        }

        @Test
        void raceWithAThreadThatHasEnded() throws InterruptedException {
            new Thread(() -> count++).start();
            Thread.sleep(5_000);
            count++;
        }

        private static void race(Runnable work) throws InterruptedException {
            var other = new Thread(work);
            other.start();
            work.run();
            other.join();
        }
    }
}
