package dev.detsim.tests.suite;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import junit.framework.TestCase;
import junit.framework.TestSuite;
import org.junit.After;
import org.junit.AfterClass;
import org.junit.Before;
import org.junit.BeforeClass;
import org.junit.FixMethodOrder;
import org.junit.Ignore;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.experimental.theories.DataPoints;
import org.junit.experimental.theories.Theories;
import org.junit.experimental.theories.Theory;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.TestName;
import org.junit.rules.Timeout;
import org.junit.runner.Description;
import org.junit.runner.RunWith;
import org.junit.runner.Runner;
import org.junit.runner.notification.RunNotifier;
import org.junit.runners.MethodSorters;
import org.junit.runners.Parameterized;
import org.junit.runners.Parameterized.Parameters;
import org.junit.runners.Suite;
import org.junit.runners.Suite.SuiteClasses;

/** Ordinary classes of JUnit 4 and JUnit 3 that use what these offer. Some of their tests fail. */
public final class OldFeatures {
    private OldFeatures() {
    }

    /** A group of tests. */
    public interface Slow {
    }

    /** The methods around tests, and what tests can ask for. */
    public static class Lifecycle {
        private static int classes;
        @Rule
        public final TemporaryFolder folder = new TemporaryFolder();
        @Rule
        public final TestName name = new TestName();
        @Rule
        public final Timeout limit = Timeout.seconds(60);
        private int tests;

        @BeforeClass
        public static void first() {
            classes++;
        }

        @Before
        public void before() {
            tests++;
        }

        @After
        public void after() {
            assertEquals(1, tests);
        }

        @AfterClass
        public static void last() {
            assertEquals(1, classes--);
        }

        @Test
        @Category(Slow.class)
        public void sleeps() throws InterruptedException {
            Thread.sleep(20);
            assertEquals("sleeps", name.getMethodName());
        }

        @Test
        public void writes() throws IOException {
            var file = new File(folder.getRoot(), "file");
            Files.writeString(file.toPath(), "text");
            assertTrue(file.isFile());
        }

        @Test(expected = IllegalStateException.class)
        public void throwsWhatIsExpected() {
            throw new IllegalStateException();
        }

        @Test(expected = IllegalStateException.class)
        public void doesNotThrow() {
        }

        @Test(timeout = 5)
        public void takesTooLong() throws InterruptedException {
            Thread.sleep(5_000);
        }

        @Test
        public void fails() throws IOException {
            throw new IOException("as planned");
        }

        @Test
        @Ignore("for a reason")
        public void ignored() {
            throw new AssertionError("is not run");
        }

        @Test
        public void assumes() {
            assumeTrue("not here", false);
        }
    }

    /** Suites of JUnit 3 that nobody has given a name. */
    public static final class Unnamed {
        private Unnamed() {
        }

        /** One within the other. */
        public static junit.framework.Test suite() {
            return around(around(around(new TestSuite(OldCase.class))));
        }

        static TestSuite around(TestSuite... inner) {
            var outer = new TestSuite();
            Stream.of(inner).forEach(outer::addTest);
            return outer;
        }
    }

    /** One of them has nothing in it. */
    public static final class Empty {
        private Empty() {
        }

        /** One within the other. */
        public static junit.framework.Test suite() {
            return Unnamed.around(Unnamed.around(new TestSuite(OldCase.class), Unnamed.around(new TestSuite())));
        }
    }

    /** A class that runs once for each parameter. */
    @RunWith(Parameterized.class)
    public static class Numbers {
        private final int number;

        public Numbers(int number) {
            this.number = number;
        }

        @Parameters(name = "of {0}")
        public static Integer[] numbers() {
            return new Integer[] {1, 2};
        }

        @Test
        public void isOne() {
            assertEquals(1, number);
        }

        @Test
        public void isNotZero() {
            assertNotEquals(0, number);
        }
    }

    /** Holds for all pairs. */
    @RunWith(Theories.class)
    public static class Sums {
        @DataPoints
        public static final int[] NUMBERS = {0, 1, 2};

        @Theory
        public void commute(int one, int other) {
            assertEquals(one + other, other + one);
        }

        @Theory
        public void areSmall(int one, int other) {
            assertTrue(one + other < 4);
        }
    }

    /** JUnit 3. */
    public static class OldCase extends TestCase {
        private int tests;

        @Override
        protected void setUp() {
            tests++;
        }

        public void testPasses() {
            assertEquals(1, tests);
        }

        public void testFails() {
            assertEquals(2, tests);
        }
    }

    /** All classes that come to an end in a world. */
    @RunWith(Suite.class)
    @SuiteClasses({Lifecycle.class, Numbers.class, Sums.class, OldCase.class, Off.class, Broken.class,
        Unannounced.class})
    public static class All {
    }

    /** Not to be run at all. */
    @Ignore("all of it")
    public static class Off {
        @Test
        public void isNotReached() {
        }
    }

    /** None of its tests can run. */
    public static class Broken {
        @BeforeClass
        public static void fails() {
            throw new IllegalStateException("as planned");
        }

        @Test
        public void isNotReached() {
        }
    }

    /** Calls what no world has. */
    public static class Outside {
        @Test
        public void startsAProcess() throws Exception {
            assertEquals(0, new ProcessBuilder("true").start().waitFor());
        }

        @Test
        public void doesNot() {
        }
    }

    /** Its runner announces nothing. */
    @RunWith(Unannounced.Surprise.class)
    public static class Unannounced {
        /** Tells of a test that nobody knows of. */
        public static final class Surprise extends Runner {
            private final Class<?> type;

            public Surprise(Class<?> type) {
                this.type = type;
            }

            @Override
            public Description getDescription() {
                return Description.createSuiteDescription(type);
            }

            @Override
            public void run(RunNotifier notifier) {
                var test = Description.createTestDescription(type, "surprises");
                notifier.fireTestStarted(test);
                notifier.fireTestFinished(test);
            }
        }
    }

    /** One of its tests waits for ever. */
    @FixMethodOrder(MethodSorters.NAME_ASCENDING)
    public static class Hanging {
        @Test
        public void first() {
        }

        @Test
        public void second() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Test
        public void third() {
        }
    }

    /** Two threads count, and now and then one update is lost. */
    public static class Racing {
        private final AtomicInteger count = new AtomicInteger();

        @Test
        public void countsBoth() throws InterruptedException {
            var other = new Thread(this::increment);
            other.start();
            increment();
            other.join(TimeUnit.MINUTES.toMillis(1));
            assertEquals(2, count.get());
        }

        private void increment() {
            count.set(count.get() + 1);
        }
    }
}
