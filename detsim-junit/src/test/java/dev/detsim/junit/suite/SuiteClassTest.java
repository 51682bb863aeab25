package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.junit.OneAfterAnother;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.engine.JupiterTestEngine;

class SuiteClassTest {
    private static final String TYPE = "[engine:junit-jupiter]/[class:" + OneAfterAnother.class.getName() + "]/";
    private static final SuiteClass SUITE =
            new SuiteClass(TestUnit.ofClass(JupiterTestEngine.class), OneAfterAnother.class, List.of(), Map.of(), false,
                    Optional.empty(),
                    new SuiteClass.Order(List.of(), Optional.empty()));

    /** What a failure takes is looked for without the tests that come later. */
    @Test
    void aRunCanEndWithOneOfItsTests() {
        assertThat(endingWith("first()")).satisfies(run -> {
            assertThat(run.failure()).get().asString().endsWith("first");
            assertThat(run.tests()).containsOnlyKeys(TYPE + "[method:first()]");
        });
        assertThat(endingWith("second()")).satisfies(run -> {
            assertThat(run.failure()).get().asString().endsWith("the test passed");
            assertThat(run.tests()).containsOnlyKeys(TYPE + "[method:first()]", TYPE + "[method:second()]");
        });
    }

    private static RunResult endingWith(String test) {
        return Worlds.run(RunOptions.of(0), SUITE.endingWith(TYPE + "[method:" + test + "]").body());
    }
}
