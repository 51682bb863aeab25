package dev.detsim.tests.engines;

import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.Ignore;
import org.junit.Test;
import org.junit.platform.suite.api.AfterSuite;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectClasspathResource;
import org.junit.platform.suite.api.Suite;

/** Samples for {@code @Suite}, for Cucumber in a suite, and for JUnit 4 and jqwik. */
public final class SuiteSamples {
    static final String GLUE = "dev.detsim.tests.engines.steps";
    static final String FEATURES = "dev/detsim/tests/engines/";

    private SuiteSamples() {
    }

    public static class OldFeatures {
        @Test
        public void passes() {
            Samples.pass();
        }

        @Test
        public void fails() {
            throw new AssertionError("even");
        }

        @Test
        @Ignore("on purpose")
        public void isSkipped() {
        }
    }

    static class Properties {
        @Property(tries = 5)
        void passes(@ForAll int unused) {
            Samples.pass();
        }

        @Example
        void fails() {
            throw new AssertionError("even");
        }
    }

    static class SeatProperty {
        @Example
        void isSoldOnce() throws InterruptedException {
            Samples.sellOneSeat();
        }
    }

    @Suite
    @SelectClasses({JupiterSamples.Features.class, OldFeatures.class})
    public static class Features {
    }

    @Suite
    @SelectClasses(Features.class)
    public static class Nested {
    }

    @Suite
    @SelectClasses(JupiterSamples.Seat.class)
    public static class Seat {
    }

    @Suite
    @SelectClasses(JupiterSamples.OtherLeak.class)
    public static class BigLeak {
        @AfterSuite
        static void checkLeaks() {
            Samples.leak(2);
            Samples.checkLeaks();
        }
    }

    @Suite
    @SelectClasses({JupiterSamples.Features.class, JupiterSamples.WithProcess.class})
    public static class PartlyProcess {
    }

    @Suite
    @SelectClasses({JupiterSamples.Features.class, JupiterSamples.Simulated.class})
    public static class WithSimulation {
    }

    @Suite
    @SelectClasses(JupiterSamples.OtherLeak.class)
    public static class FailingSetUp {
        @BeforeSuite
        static void startServer() throws Exception {
            Samples.runProcess(false);
        }
    }

    @Suite
    public static class Empty {
    }

    @Suite
    @IncludeEngines("cucumber")
    @ConfigurationParameter(key = "cucumber.glue", value = GLUE)
    @SelectClasspathResource(FEATURES + "features.feature")
    public static class CucumberFeatures {
    }

    @Suite
    @IncludeEngines("cucumber")
    @ConfigurationParameter(key = "cucumber.glue", value = GLUE)
    @SelectClasspathResource(FEATURES + "seat.feature")
    public static class CucumberSeat {
    }

    @Suite
    @IncludeEngines("cucumber")
    @ConfigurationParameter(key = "cucumber.glue", value = GLUE)
    @SelectClasspathResource(FEATURES + "leak.feature")
    public static class CucumberLeak {
    }
}
