package dev.detsim.tests.guide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.tests.docs.Repository;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

/** Checks the manual's build file and its example of shared data. {@link SnippetsTest} checks the Java blocks. */
class GuideTest {
    private static final String FENCE = "```";

    @Test
    void theGuideShowsTheDependencyOfTheExample() {
        var guide = Repository.text("docs/installation.md");
        var shown = guide.split(FENCE + "xml")[1].split(FENCE)[0].replace("0.1.0-SNAPSHOT", "${detsim.version}");

        assertThat(Repository.text("example/pom.xml")).containsIgnoringWhitespaces(shown);
    }

    /** The first world loads it, the others find it: they run the same. */
    @Test
    void whatIsPreparedOnceIsTheSameForEverySeed() {
        long first = hash(5);
        assertThat(hash(4)).isNotEqualTo(first);
        assertThat(hash(5)).isEqualTo(first);
    }

    private static long hash(long seed) {
        return Simulator.seed(seed).run(GuideTest::readAWord).hash();
    }

    private static void readAWord(Sim sim) throws InterruptedException {
        sim.node("reader").main(() -> {
            Thread.sleep(ThreadLocalRandom.current().nextInt(100));
            System.out.println(Words.ALL.get(ThreadLocalRandom.current().nextInt(Words.ALL.size())));
        }).start();
        Thread.sleep(200);
    }
}
