package dev.detsim.tests.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary Jupiter classes that use all that Jupiter offers. Some of their tests fail. */
final class Features {
    private Features() {
    }

    /** The methods around tests, in their order. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Lifecycle {
        private static int classes;
        private int tests;
        private final String name;

        Lifecycle(TestInfo info) {
            name = info.getDisplayName();
        }

        @BeforeAll
        static void first() {
            classes++;
        }

        @BeforeEach
        void before() {
            tests++;
        }

        @AfterEach
        void after() {
            assertEquals(1, tests);
        }

        @AfterAll
        static void last() {
            assertEquals(1, classes--);
        }

        @Test
        @Tag("quick")
        void injects(TestReporter reporter, TestInfo info) {
            reporter.publishEntry("key", "value");
            assertTrue(name.startsWith(info.getDisplayName()));
        }

        @Test
        @DisplayName("has a name of its own")
        void named() {
            assertEquals(1, classes);
        }

        @Test
        @Disabled("for a reason")
        void disabled() {
            throw new AssertionError("is not run");
        }

        @Test
        void assumes() {
            assumeTrue(false, "not here");
        }

        @Test
        void findsTheEnvironmentThatTheBuildHasSet() {
            assertEquals("open", System.getenv("SHOP"));
        }

        @Nested
        class Inner {
            @Test
            void seesTheOuterInstance() {
                assertEquals(1, tests);
            }
        }
    }

    /** Tests that come to be while their container runs. */
    static class Dynamic {
        @ParameterizedTest
        @ValueSource(strings = {"a", "b"})
        void parameterized(String text) {
            assertEquals("a", text);
        }

        @ParameterizedTest(name = "{0} and {1}")
        @CsvSource({"1, one", "2, two"})
        void several(int number, String word) {
            assertTrue(number < word.length());
        }

        @RepeatedTest(3)
        void repeated() {
        }

        @TestFactory
        Stream<DynamicNode> factory() {
            return Stream.of(DynamicTest.dynamicTest("good", () -> {
            }), DynamicContainer.dynamicContainer("more", List.of(DynamicTest.dynamicTest("bad", () -> {
                throw new IOException("as planned");
            }))));
        }
    }

    /** Its reports come before, between, in and after its tests. */
    static class Reporting {
        @TestFactory
        Stream<DynamicTest> reports(TestReporter reporter) {
            reporter.publishEntry("factory");
            return Stream.of("a", "b").map(name -> {
                reporter.publishEntry("before " + name);
                return DynamicTest.dynamicTest(name, () -> reporter.publishEntry("in " + name));
            }).onClose(() -> reporter.publishEntry("after all"));
        }

        @BeforeAll
        static void first(TestReporter reporter) {
            reporter.publishEntry("first");
        }

        @AfterAll
        static void last(TestReporter reporter) {
            reporter.publishEntry("last");
        }
    }

    /** A class that runs once for each parameter. */
    @ParameterizedClass
    @ValueSource(ints = {1, 2})
    static class Templates {
        @Parameter
        int number;

        @Test
        void isOne() {
            assertEquals(1, number);
        }
    }

    /** One instance for all tests. */
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Shared {
        private int tests;

        @Test
        void first() {
            assertEquals(1, ++tests);
        }

        @Test
        void second() {
            assertEquals(2, ++tests);
        }
    }

    /** Its own extension, locks, limits and names. */
    @Execution(ExecutionMode.CONCURRENT)
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    @DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
    static class Extended {
        @RegisterExtension
        static final TestExecutionExceptionHandler TOLERANT = (_, thrown) -> {
            if (!(thrown instanceof UnsupportedOperationException)) {
                throw thrown;
            }
        };
        @AutoClose
        private final ExecutorService threads = Executors.newSingleThreadExecutor();

        @Test
        @Order(2)
        @ResourceLock("shelf")
        void runs_second() throws InterruptedException, ExecutionException {
            assertEquals(1, threads.submit(() -> 1).get());
        }

        @Test
        @Order(1)
        @ResourceLock("shelf")
        void is_tolerated() {
            throw new UnsupportedOperationException();
        }

        @RepeatedTest(value = 4, failureThreshold = 2)
        void gives_up() {
            assertEquals(1, 2);
        }
    }

    /** Time and files. */
    @Timeout(value = 1, unit = TimeUnit.MINUTES)
    static class Limits {
        @TempDir
        Path folder;

        @Test
        void writes() throws IOException {
            var file = Files.writeString(folder.resolve("file"), "text");
            assertEquals("text", Files.readString(file));
        }

        @Test
        void inTime() {
            assertEquals(1, (int) assertTimeout(Duration.ofSeconds(1), () -> 1));
            assertEquals(2, (int) assertTimeoutPreemptively(Duration.ofSeconds(1), () -> 2));
        }

        @Test
        void late() {
            assertTimeout(Duration.ofMillis(5), () -> Thread.sleep(20));
        }

        @Test
        void interrupted() {
            assertTimeoutPreemptively(Duration.ofMillis(5), () -> Thread.sleep(5_000));
        }

        @Test
        @Timeout(value = 5, unit = TimeUnit.MILLISECONDS)
        void annotated() throws InterruptedException {
            Thread.sleep(5_000);
        }

        @Test
        @Timeout(value = 5, unit = TimeUnit.MILLISECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
        void annotatedWithThread() throws InterruptedException {
            Thread.sleep(5_000);
        }
    }

    /** One of its tests waits for ever. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Hanging {
        @Test
        void first() {
        }

        @Test
        void second() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Test
        void third() {
        }

        @Nested
        class Inner {
            @Test
            void fourth() {
            }
        }
    }

    /** Calls what no world has. */
    static class Outside {
        @Test
        void startsAProcess() throws Exception {
            assertEquals(0, new ProcessBuilder("true").start().waitFor());
        }

        @Test
        void doesNot() {
        }
    }

    /** None of its tests can run. */
    static class Broken {
        @BeforeAll
        static void fails() {
            throw new IllegalStateException("as planned");
        }

        @Test
        void isNotReached() {
        }
    }

    /** On a plain JVM it passes. */
    static class WaitsForTheCollector {
        @Test
        void untilAnObjectIsGone() {
            var object = new WeakReference<>(new Object());
            while (object.get() != null) {
                System.gc();
            }
        }
    }

    /** Each of its tests fails, and cleans up. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class CleansUp {
        @Test
        void first() throws InterruptedException {
            failsAs("first");
        }

        @Test
        void second() throws InterruptedException {
            failsAs("second");
        }

        private static void failsAs(String name) throws InterruptedException {
            Thread.sleep(1_000);
            System.out.println(name);
            assertEquals(1, 2);
        }

        @AfterEach
        void cleansUp(TestInfo test) throws InterruptedException {
            Thread.sleep(1_000);
            System.out.println("cleans up after " + test.getTestMethod().orElseThrow().getName());
        }
    }

    /** Not to be run at all. */
    @Disabled("all of it")
    static class Off {
        @Test
        void isNotReached() {
        }
    }
}
