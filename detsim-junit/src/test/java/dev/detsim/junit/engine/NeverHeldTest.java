package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.tests.junit.Asserting;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the assertions of a program add up to over real worlds, in this JVM and in others. */
class NeverHeldTest {
    private final RealEngine engine = new RealEngine();

    private Optional<Throwable> run(String method) {
        engine.knobs.put("detsim.races", "off");
        return engine.run(Asserting.class, method);
    }

    /** Other tests of this JVM read the last line, too. */
    @AfterAll
    static void showTheRest() {
        AssertionPlaces.show(AssertionPlaces.missing());
    }

    /** Seed 40 alone shows one of them. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"", "2"})
    void seedsAddUpAndWhatNoneHasShownIsNamed(String forks) {
        engine.knobs.put("detsim.forks", forks);
        engine.knobs.put("detsim.counters", "true");
        assertThat(run("rarely")).isEmpty();
        assertThat(engine.err()).containsPattern("\n  sometimes the seed is 40 +0 +0 +1 +1\n")
                .containsPattern(
                        "\ndetsim: warning: these conditions were never true in this sweep: \\[sometimes the seed is 70] at Cache.java:\\d+\n")
                .containsPattern(
                        "\ndetsim: warning: no simulation in this JVM reached or satisfied these assertions: .*\\[reachable the cache is full] at Cache.java:\\d+")
                .containsPattern("satisfied these assertions: .*\\[sometimes the seed is 70]")
                .doesNotContainPattern("satisfied these assertions: .*\\[sometimes the seed is 40]");
    }

    @Test
    void whatTheTestItselfSaysFailsItsSweep() {
        assertThat(run("inVain")).get().asString().matches(
                """
                        .*\\[sometimes the test has seen this] at Asserting.java:\\d+ was never true in 50 seeds. Expected .*""");
        assertThat(engine.err()).contains("FAILED: never true: sometimes the test has seen this\n");
    }

    @Test
    void fewerSeedsAreNotJudged() {
        engine.knobs.put("detsim.seeds", "49");
        assertThat(run("inVain")).isEmpty();
        assertThat(engine.err()).contains("0 failed\n", "never true in this sweep: [sometimes the test has seen this]");
    }

    @Test
    void whatAlwaysHoldsFailsTheSeedUnderWhichItDoesNot() {
        engine.knobs.put("detsim.explain", "0");
        assertThat(run("alwaysBelowTwenty")).get().asString()
                .startsWith(
                        "seed 20 failed: invariant [the seed is below 20] does not hold");
    }
}
