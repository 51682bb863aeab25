package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.launch.BuildStart;
import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.tests.verdict.SurveySamples.Broken;
import dev.detsim.tests.verdict.SurveySamples.Localized;
import dev.detsim.tests.verdict.SurveySamples.Pure;
import dev.detsim.tests.verdict.SurveySamples.RandomOrder;
import dev.detsim.tests.verdict.SurveySamples.Threads;
import dev.detsim.tests.verdict.SurveySamples.UnorderedArguments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first seed of a plain class decides which further work it gets. Each rule that skips work has programs that it must not skip. */
@Tag("slow")
@SharesJvms
class SurveyTest {
    @TempDir
    Path home;

    private Build plain(Class<?> type, String... methods) {
        return new Build(home, Build.of(home, type, methods).tests(), List.of("all=true", "explain=0", "races=off"));
    }

    @Test
    void aClassThatTakesNothingFromItsSeedIsCompleteAfterOne() throws Exception {
        var result = plain(Pure.class).with("seeds=1000", "budget=1h").run().expect("writesAFile", PASSED);

        assertThat(result.check("writesAFile", "seeds").text("runs")).isEqualTo("1");
        assertThat(result.check("writesAFile", "seeds").text("status")).isEqualTo("complete");
        assertThat(result.console().lines()).singleElement().asString().contains("complete after seed 0");
        assertThat(result.section(BuildResult.INCOMPLETE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"randomNumber", "threadLocalRandom", "uuid", "randomDevice", "buggify", "numberOfTheSeed",
        "date", "uptime",
        "identityHashOrder", "orderOfSet", "orderOfAConstant", "orderOfEnumConstants", "orderOfAnExistingDirectory",
        "processors", "orderOfDirectory", "threadThatStartsLate"})
    void anyInputFromTheSeedGetsAllSeeds(String test) throws Exception {
        // Most seeds start at the time of the build, and a few in the months after it.
        System.setProperty("verdict.latest",
                Long.toString(BuildStart.current().time().plus(Duration.ofDays(1)).toEpochMilli()));
        try {
            failsAfterAPassingSeed(plain(Broken.class, test));
        } finally {
            System.clearProperty("verdict.latest");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {RandomOrder.class, UnorderedArguments.class})
    void soDoesAnInputThatOnlyJUnitReads(Class<?> type) throws Exception {
        failsAfterAPassingSeed(plain(type));
    }

    private static void failsAfterAPassingSeed(Build build) throws Exception {
        int base = 0;
        while (build.with("seed=" + base).run().status() != 0) {
            assertThat(++base).as("a passing seed").isLessThan(30);
        }
        build.with("base=" + base, "seeds=200").run().expectStatus(1);
    }

    @Test
    void theLocaleFollowsTheSeedOnlyInASimulationWhichGetsAllItsSeeds() throws Exception {
        Build.of(home, Localized.class).with("budget=1h").run().expect("dependsOnTheLocale", FAILED);
        // Shards skip no seed, so they show what the sweep of a plain class would.
        var shards = plain(Pure.class, "dependsOnTheLocale").with("seeds=200", "shards=1",
                "results=" + home.resolve("results"));
        shards.with("shard=0").run().expectStatus(0);
        var merged = shards.with("shard=merge").run().expect("dependsOnTheLocale", PASSED);
        assertThat(merged.check("dependsOnTheLocale", "seeds").text("runs")).isEqualTo("200");
    }

    @Test
    void aSurveyHasTheTraceHashOfItsSeed() throws Exception {
        var result =
                plain(Threads.class).with("enumerate=error-handling", "check=all", "seeds=2").run().expectStatus(0);

        assertThat(result.console()).contains("replayed 2 of 2 seeds", "no replay diverged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"onlyJUnitHasOne", "otherRunsOnlyTheJdk"})
    void theRaceDetectorSkipsAClassWhoseCodeRunsInOneThread(String test) throws Exception {
        var result = plain(Threads.class, test).with("races=notice").run().expect(test, PASSED);

        assertThat(result.check(test, "seeds").text("runs")).isEqualTo("10");
        assertThat(result.check(test, "races").text("runs")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raceOnAField", "raceOnAnObjectOfTheJdk", "raceAfterWorkAlone",
        "raceWithAThreadThatHasEnded"})
    void itFindsRacesBesideTheWorkThatItSkips(String test) throws Exception {
        var result = plain(Threads.class, test).with("races=notice").run().expect(test, PASSED);

        assertThat(result.section("Data races:")).as(result.output()).isNotEmpty();
    }

    @Test
    void classesWithThreadsGetTheirSeedsFirst() throws Exception {
        var result = Build.of(home, List.of(Pure.class.getName(), Threads.class.getName())).with("all=true").run();

        assertThat(result.console()).containsSubsequence("ran 2 classes once", "1 with threads, 1 without need",
                "The rest takes about", "Threads: ran 10 of 10 seeds", "Pure: complete after seed 0");
    }
}
