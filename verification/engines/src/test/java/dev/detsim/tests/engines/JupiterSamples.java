package dev.detsim.tests.engines;

import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Samples for Jupiter. {@code SuiteTwinTest} covers its other features. */
public final class JupiterSamples {
    private JupiterSamples() {
    }

    static class Features {
        @Test
        void passes() {
            Samples.pass();
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void isOdd(int number) {
            if (number % 2 == 0) {
                throw new AssertionError("even");
            }
        }

        @Test
        @Disabled("on purpose")
        void isSkipped() {
        }
    }

    static class Seat {
        @Test
        void isSoldOnce() throws InterruptedException {
            Samples.sellOneSeat();
        }
    }

    /** Keeps a resource in the root store, which Jupiter closes after the last class. */
    static class LeakCheck implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            var store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            if (store.get("leaks") == null) {
                store.put("leaks", (AutoCloseable) Samples::checkLeaks);
            }
        }
    }

    @ExtendWith(LeakCheck.class)
    static class Leak {
        @Test
        void leaks() {
            Samples.leak(1);
        }
    }

    static class OtherLeak {
        @Test
        void leaks() {
            Samples.leak(1);
        }
    }

    @ExtendWith(LeakCheck.class)
    static class BigLeak {
        @Test
        void leaks() {
            Samples.leak(2);
        }
    }

    @ExtendWith(LeakCheck.class)
    static class WithProcess {
        @Test
        void runsAProcess() throws Exception {
            Samples.runProcess(true);
            Samples.leak(1);
        }
    }

    static class OtherProcess extends WithProcess {
    }

    /** Only one of its methods falls back, and that one breaks the resource. */
    @ExtendWith(LeakCheck.class)
    static class PartlyProcess {
        @Test
        void passes() {
        }

        @Test
        void runsAProcess() throws Exception {
            Samples.runProcess(true);
            Samples.leak(2);
        }
    }

    static class Simulated {
        @Simulation(seeds = 1, races = "off")
        void passes() {
        }
    }

    /** {@code EngineBuildsTest} lists this extension as a service, but does not turn the detection of extensions on. */
    public static class Unwanted implements BeforeAllCallback {
        @Override
        public void beforeAll(ExtensionContext context) {
            throw new AssertionError("an unwanted extension was detected");
        }
    }

    /** Only {@code EngineBuildsTest} registers this listener. */
    public static class SessionLeakCheck implements LauncherSessionListener {
        @Override
        public void launcherSessionClosed(LauncherSession session) {
            Samples.checkLeaks();
        }
    }
}
