package dev.detsim.tests.parity;

import static dev.detsim.tests.junit.Observed.note;

import dev.detsim.junit.Simulation;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Samples of the rules for lifecycle methods, extensions and exceptions. Each public class is one sample. */
public final class Lifecycles {
    private Lifecycles() {
    }

    abstract static class Passes {
        @Simulation
        void test() {
            note("test");
        }
    }

    abstract static class Fails {
        @Simulation
        void test() {
            throw new AssertionError("in the test");
        }
    }

    abstract static class Aborts {
        @Simulation
        void test() {
            Assumptions.abort("in the test");
        }
    }

    @BeforeEach
    @Retention(RetentionPolicy.RUNTIME)
    @interface Prepare {
    }

    interface Hooks {
        @BeforeEach
        default void interfaceBefore() {
            note("interface before");
        }

        @AfterEach
        default void interfaceAfter() {
            note("interface after");
        }
    }

    abstract static class Base extends Passes {
        @BeforeEach
        void baseBefore() {
            note("base before");
        }

        @BeforeEach
        void replaced() {
            note("replaced");
        }

        @AfterEach
        void removed() {
            note("removed");
        }

        @AfterEach
        void baseAfter() {
            note("base after");
        }
    }

    public static class InheritedMethods extends Base implements Hooks {
        @Prepare
        @Override
        void replaced() {
            note("replacement");
        }

        @BeforeEach
        void anotherBefore() {
            note("another before");
        }

        @Override
        void removed() {
            note("no lifecycle method");
        }

        @AfterEach
        void after() {
            note("after");
        }

        @AfterEach
        void anotherAfter() {
            note("another after");
        }
    }

    interface Once {
        @BeforeAll
        static void interfaceStart() {
            note("interface start");
        }
    }

    abstract static class Starts extends Passes {
        @BeforeAll
        static void start() {
            note("hidden start");
        }
    }

    public static class HiddenMethods extends Starts implements Once {
        @BeforeAll
        static void start() {
            note("hiding start");
        }
    }

    public static class PrivateMethod extends Passes {
        @BeforeEach
        @SuppressWarnings({"UnusedMethod", "JUnit5PrivateMethod"})
        private void before() {
            note("private");
        }
    }

    public static class NestedMethods implements Hooks {
        @Nested
        class Inner extends Base {
        }
    }

    public static class TwoConstructors extends Passes {
        TwoConstructors() {
        }

        TwoConstructors(String name) {
            note(name);
        }
    }

    public static class FinalDirectory extends Passes {
        @TempDir
        final Path directory = Path.of("unused");
    }

    public static class OwnDeletion extends Passes {
        @TempDir(deletionStrategy = Extensions.Deletion.class)
        @Nullable
        Path directory;
    }

    public static class Intercepted extends Passes {
        @RegisterExtension
        final Extension interceptor = new Extensions.Interceptor();
    }

    @ExtendWith(Extensions.Forgiving.class)
    @Repeatable(Pardons.class)
    @Retention(RetentionPolicy.RUNTIME)
    @interface Pardon {
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Pardons {
        Pardon[] value();
    }

    @Pardon
    @Pardon
    public static class RepeatedAnnotation extends Fails {
    }

    @ExtendWith(Extensions.GlobalCheck.class)
    public static class FailureInRootStore extends Passes {
    }

    @Timeout(value = 1, unit = TimeUnit.MILLISECONDS)
    interface Hurried {
    }

    public static class InheritedTimeout extends Probes.Hangs implements Hurried {
    }

    public static class FailureAfterAbort extends Aborts {
        @AfterEach
        void check() {
            throw new AssertionError("in the teardown");
        }
    }

    public static class AbortAfterFailure extends Fails {
        @AfterEach
        void check() {
            Assumptions.abort("in the teardown");
        }
    }

    public static class TwoFailures extends Fails {
        @AfterEach
        void check() {
            throw new IllegalStateException("in the teardown");
        }
    }

    public static class FailureAfterAbortedSetUp extends Passes {
        @BeforeEach
        void prepare() {
            Assumptions.abort("in the setup");
        }

        @AfterEach
        void check() {
            throw new AssertionError("in the teardown");
        }
    }

    public static class FailureInAfterAll extends Aborts {
        @AfterAll
        static void check() {
            org.junit.Assert.fail("after all");
        }
    }

    public static class AbortInBeforeAll extends Passes {
        @BeforeAll
        static void start() {
            Assumptions.abort("before all");
        }
    }

    public static class AssumptionOfJUnit4 {
        @Simulation
        void test() {
            org.junit.Assume.assumeTrue("old assumption", false);
        }
    }

    public static class AssumptionInConstructor extends Passes {
        AssumptionInConstructor() {
            org.junit.Assume.assumeTrue("old assumption", false);
        }
    }

    @AlsoSimulated
    public static class EmptyFactory {
        @TestFactory
        List<DynamicTest> none() {
            return List.of();
        }
    }
}
