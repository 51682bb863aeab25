package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.JointSamples.LEAKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.verdict.JointSamples.Broken;
import dev.detsim.tests.verdict.JointSamples.BrokenTool;
import dev.detsim.tests.verdict.JointSamples.Clean;
import dev.detsim.tests.verdict.JointSamples.FixedLeak;
import dev.detsim.tests.verdict.JointSamples.Leak;
import dev.detsim.tests.verdict.JointSamples.OtherLeak;
import dev.detsim.tests.verdict.JointSamples.OtherSlow;
import dev.detsim.tests.verdict.JointSamples.Slow;
import dev.detsim.tests.verdict.JointSamples.TwoLeaks;
import dev.detsim.tests.verdict.JointSamples.Victim;
import dev.detsim.tests.verdict.JointSamples.WeakVictim;
import dev.detsim.tests.verdict.JointSamples.WithoutResource;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The run of all classes in one simulation finds what no single class shows. {@link OptionPairsTest} combines it with other options. */
class JointRunTest {
    @TempDir
    Path home;

    @Test
    @Tag("slow")
    void extensionFromALibraryCausesIt() throws Exception {
        var classPath = Build.compile(home, """
                @org.junit.jupiter.api.extension.ExtendWith(dev.detsim.tests.verdict.JointSamples.LeakCheck.class)
                class First { @Test void leaks() { dev.detsim.tests.verdict.JointSamples.leak(); } }
                class Second extends First { }
                """);
        var result = Build.of(home, List.of("sample.First", "sample.Second")).with("all=true", "seeds=1")
                .runInChildJvm(classPath);
        assertThat(result.expectStatus(1).console()).contains(LEAKED);
    }

    @Test
    void classesWithoutASharedResourceGetNone() throws Exception {
        assertThat(plain(Victim.class, WithoutResource.class).run().expectStatus(0).console())
                .doesNotContain("in one world");
    }

    @Test
    void methodsOfOneClassGetItIfEachHasItsOwnSimulation() throws Exception {
        assertThat(plain(TwoLeaks.class).with("perMethod=true").run().expectStatus(1).console()).contains(LEAKED);
    }

    @Test
    void failureInASimulationSkipsItWithAMessage() throws Exception {
        assertThat(plain(Broken.class, Leak.class, OtherLeak.class).run().expectStatus(1).console())
                .contains("the joint run of all classes of [junit-jupiter] was skipped");
    }

    /** A build tool may rerun such a test and then pass. */
    @Test
    void failureWithoutSimulationDoesNotSkipIt() throws Exception {
        assertThat(plain(Leak.class, OtherLeak.class, BrokenTool.class).run().console()).contains(LEAKED);
    }

    @Tag("slow")
    @Test
    void knownFailuresOfClassesNeedNoSecondEntry() throws Exception {
        plain(Broken.class, Clean.class, Leak.class, TwoLeaks.class).acceptingFailures().run().expectStatus(0);
    }

    @Tag("slow")
    @Test
    void knownFailureDoesNotHideALaterTest() throws Exception {
        var build = plain(Clean.class, Victim.class, WeakVictim.class).acceptingFailures();
        build.run().expectStatus(0);
        assertThat(build.runEdited().expectStatus(1).newEntries()).singleElement().asString()
                .contains("the second bug");
    }

    @Test
    void baselineEntryHoldsInAnotherOrderOfClasses() throws Exception {
        var entries = plain(Leak.class, OtherLeak.class).withBaseline(List.of()).run().newEntries();
        plain(OtherLeak.class, Leak.class).withBaseline(entries).run().expectStatus(0);
    }

    @Test
    void fixIsVerifiedWithNewSeeds() throws Exception {
        var build = plain(FixedLeak.class, Leak.class);
        var prove = build.with("prove=" + build.run().expectStatus(1).reportFile());
        assertThat(prove.run().expectStatus(1).console()).contains("the fix is not verified");
        assertThat(prove.runEdited().expectStatus(0).console()).contains("Those seeds now pass")
                .doesNotContain("not verified");
    }

    @Tag("slow")
    @Test
    void savedPlanReplaysIt() throws Exception {
        var build = plain(FixedLeak.class, Leak.class);
        Path plan = home.resolve("plan.txt");
        build.with("planTo=" + plan).run().expectStatus(1);
        var replay = build.with("seeds=", "plan=" + plan);
        assertThat(replay.run().expectStatus(1).console()).contains(LEAKED);
        replay.runEdited().expectStatus(0);
    }

    @Test
    void eachClassAddsItsTimeLimit() throws Exception {
        assertThat(plain(Slow.class, OtherSlow.class).with("timeLimit=3h").run().expectStatus(0).console())
                .contains("2 classes in one world");
    }

    @Test
    void searchesOfTheClassesDoNotApplyToIt() throws Exception {
        var result = plain(Clean.class, Leak.class).with("enumerate=schedules:1h").run().expectStatus(0);
        assertThat(result.console().lines().filter(line -> line.contains("in one world"))).singleElement().asString()
                .contains("1 of 3 seeds");
    }

    private Build plain(Class<?>... classes) {
        return Build.of(home, Stream.of(classes).map(Class::getName).toList()).with("all=true", "seeds=3");
    }
}
