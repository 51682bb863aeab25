package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain JUnit classes that share a resource in Jupiter's root store. The class is public because generated tests use its extension. */
public final class JointSamples {
    static final String LEAKED = "connections were left open";
    private static int open;
    private static boolean isPolluted;

    private JointSamples() {
    }

    /** Leaves a connection open. */
    public static void leak() {
        open++;
    }

    /** After the last class, fails if more than one connection is open. */
    public static final class LeakCheck implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(LeakCheck.class,
                    _ -> (AutoCloseable) () -> assertFalse(open > 1, LEAKED));
        }
    }

    @ExtendWith(LeakCheck.class)
    static class Clean {
        @Test
        void pollutes() {
            isPolluted = true;
        }
    }

    static class Leak extends Clean {
        @Test
        void leaks() {
            leak();
        }
    }

    static class OtherLeak extends Leak {
    }

    /** The later commit fixes its leak. */
    static class FixedLeak {
        @Test
        void leaks() {
            if (!Triggers.isEdited()) {
                leak();
            }
        }
    }

    static class TwoLeaks extends Leak {
        @Test
        void leaksMore() {
            leak();
        }
    }

    /** Fails after {@link Clean}. */
    static class Victim {
        @Test
        void needsCleanState() {
            assertFalse(isPolluted, "the first bug");
        }
    }

    /** Does the same after the later commit. */
    static class WeakVictim {
        @Test
        void needsCleanState() {
            assertFalse(isPolluted && Triggers.isEdited(), "the second bug");
        }
    }

    static class Broken {
        @Test
        void failsInSeedZero() {
            assertFalse(Triggers.seed() == 0);
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void failsWithOneArgument(boolean fails) {
            assertFalse(fails);
        }
    }

    static class WithTool extends Clean {
        @Test
        void fallsBack() throws Exception {
            Triggers.startProcess();
        }
    }

    static class BrokenTool extends Clean {
        @Test
        void failsWithoutSimulation() throws Exception {
            assertFalse(Triggers.startProcess() == 0);
        }
    }

    @ExtendWith(LeakCheck.class)
    static class Slow {
        @Test
        void waits() throws InterruptedException {
            Thread.sleep(Duration.ofHours(2));
        }
    }

    static class OtherSlow extends Slow {
    }

    static class WithoutResource {
        @Test
        void passes() {
        }
    }
}
