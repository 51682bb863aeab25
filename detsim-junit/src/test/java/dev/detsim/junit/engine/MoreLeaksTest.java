package dev.detsim.junit.engine;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.junit.Leaks;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The determinism check finds two leaks that differ only between a JVM with C2 and G1 and the JVM of the check. */
class MoreLeaksTest {
    @LongTest(noQuickForm = "Only the profile proof runs tests with C2 and G1. LeaksTest runs the same check on other leaks")
    @ParameterizedTest
    @ValueSource(strings = {"nameOfTheCollector", "systemPropertyOfTheJvm"})
    void isFoundToo(String leak) throws IOException {
        LeaksTest.assertHasBoth(LeaksTest.reports(selectMethod(Leaks.class, leak)), leak);
    }
}
