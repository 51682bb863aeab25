package dev.detsim.tests.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.Simulator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs the examples of the how-to pages. */
@NullMarked
class HowToExamplesTest {
    /** The data race search is off, because it would start another JVM. */
    @Test
    void theSimulationsPass() {
        EngineTestKit.engine("detsim").selectors(selectClass(HowToExamples.class))
                .configurationParameter("detsim.races", "off").execute().testEvents()
                .assertStatistics(tests -> tests.started(2).succeeded(2));
    }

    @Test
    void theSavedValueSurvivesEveryCrashState() {
        int runs = Simulator.seed(42).runEachLoss(new HowToExamples()::keepsASavedValue);
        assertThat(runs).isPositive();
    }
}
