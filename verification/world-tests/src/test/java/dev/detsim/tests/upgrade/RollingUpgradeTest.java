package dev.detsim.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.CustomFault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.bugs.Hunt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of one world may have class paths of their own, so that a cluster can be upgraded while it runs. */
@Tag("slow")
class RollingUpgradeTest {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int SEEDS = 200;
    /** Without downtime, about one seed in 100 finds the bug, and the search stops at the first. */
    private static final int SEEDS_TO_FIND = 1_500;
    private static Path old;
    private static Path careless;
    private static Path careful;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        old = Versions.compiled("v1", directory);
        careless = Versions.compiled("v2", directory);
        careful = Versions.compiled("v3", directory);
    }

    /** One member after the other gets the next version, and then the old one again. */
    private static SimBody upgrade(Path next) {
        Path first = old; // a world has static fields of its own
        return sim -> {
            List<Node> members = start(sim, first);
            for (Path version : List.of(next, first)) {
                for (Node member : members) {
                    Thread.sleep(250);
                    member.classPath(version).restart();
                }
            }
            Thread.sleep(250);
            assertThat(members).allMatch(Node::isRunning);
        };
    }

    private static List<Node> start(Sim sim, Path version) {
        List<Node> members = NAMES.stream().map(sim::node).toList();
        for (Node member : members) {
            String[] others = NAMES.stream().filter(name -> !name.equals(member.name())).toArray(String[]::new);
            member.classPath(version).main("members.Member", others).start();
        }
        return members;
    }

    /** The seed upgrades members and rolls them back, as in the manual, and kills some meanwhile. */
    private static SimBody upgradeAsAFault(Path next) {
        Path first = old;
        return sim -> {
            List<Node> members = start(sim, first);
            sim.faults(Faults.swarm().only(FaultKind.KILL), members,
                    CustomFault.of("upgrade", member -> member.classPath(next).restart()),
                    CustomFault.of("rollback", member -> member.classPath(first).restart()));
            Thread.sleep(3_000);
            sim.heal();
            Thread.sleep(250);
            assertThat(members).allMatch(Node::isRunning);
        };
    }

    /** The bug needs a member that is down while another one contacts it. */
    @Test
    void stateThatOldMembersDoNotKnowIsFound() {
        assertThat(new Hunt("careless", upgradeAsAFault(careless)).finds(SEEDS)).isTrue();
        assertThat(new Hunt("careful", upgradeAsAFault(careful)).failing(SEEDS)).isEmpty();
    }

    /** Here the member is down only while the scheduler delays its start-up. */
    @Test
    void stateThatOldMembersDoNotKnowIsFoundWithoutDowntime() {
        assertThat(new Hunt("careless", upgrade(careless)).finds(SEEDS_TO_FIND)).isTrue();
        assertThat(new Hunt("careful", upgrade(careful)).failing(SEEDS)).isEmpty();
    }

    @Test
    void carefulUpgradePasses() {
        assertThat(new Hunt("careful", upgrade(careful)).failing(20)).isEmpty();
    }

    @Test
    @LongTest(quickForm = "carefulUpgradePasses")
    void carefulUpgradePassesAThousandSeeds() {
        assertThat(new Hunt("careful", upgrade(careful)).failing(1_000)).isEmpty();
    }

    @Test
    void runIsTheSameWhoeverLoadedTheClasses() {
        var first = LongStream.range(0, 20).map(RollingUpgradeTest::hash).toArray();
        assertThat(LongStream.range(0, 20).map(seed -> hash(19 - seed)).toArray())
                .containsExactly(LongStream.range(0, 20).map(i -> first[19 - (int) i]).toArray());
    }

    /** To watch a field, classes are rewritten that were loaded before: as they were then, though their files are gone and others have their names. */
    @Test
    void classesStayAsTheyWereRewritten(@TempDir Path directory) throws IOException {
        Path first = Versions.compiled("v3", directory.resolve("first"));
        Path second = Versions.compiled("v3", directory.resolve("second"));
        for (Path classes : List.of(first, second, old)) {
            assertThat(Simulator.seed(1).result(sim -> {
                sim.node("a").classPath(classes).main("members.Member", "b").start();
                Thread.sleep(250);
            }).failure()).isEmpty();
        }
        Files.move(second, directory.resolve("gone"));
        RecordingPlan watching = RecordingPlan.WHOLE.watching(new Watch(List.of("members.Member.gone"), List.of()));
        assertThat(Worlds.run(RunOptions.of(1).recorded(watching), _ -> {
        }).failure()).isEmpty();
    }

    private static long hash(long seed) {
        RunResult run = Simulator.seed(seed).named("hash").result(upgrade(careful));
        assertThat(run.failure()).isEmpty();
        return run.hash();
    }
}
