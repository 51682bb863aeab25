package dev.detsim.tests.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The summary names code that ran without scheduling points, and the remedy. */
class MissingPointsTest {
    /** Only the fork loads the shared class, whose monitor still counts for the race detector. JUnit is shared by default, and is not named. */
    @Tag("slow")
    @Test
    void aSharedClassInAFork() throws Exception {
        assertThat(notices("", "-Ddetsim.share=" + Ledger.class.getName(), "-Ddetsim.forks=1", "-Ddetsim.races=fail"))
                .containsExactly("detsim: warning: no scheduling points in " + Ledger.class.getName()
                        + ": races there cannot be found. To find them, remove the class or its package from detsim.share");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"statics=off", "points=off"})
    void anOptionOfTheAgentUnderASingleSeed(String option) throws Exception {
        assertThat(notices("=" + option, "-Ddetsim.seed=1")).singleElement().asString()
                .startsWith("detsim: warning: no scheduling points in any class").contains("Remove " + option);
    }

    private static List<String> notices(String agentOptions, String... options) throws Exception {
        var all = Stream.concat(AnotherJvm.agent().map(agent -> agent + agentOptions),
                Stream.concat(Stream.of("-Ddetsim.races=off"), Stream.of(options))).toList();
        var lines = AnotherJvm.run(all, Launch.class, List.of("correct")).succeeded();
        assertThat(lines).contains("passed: 1");
        return lines.stream().filter(line -> line.contains("no scheduling points")).toList();
    }
}
