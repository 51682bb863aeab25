package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.SeedSweep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Episodes have their own faults, delays and random numbers, which do not depend on the episodes before them. */
@SuppressWarnings("UnnecessaryAsync") // an atomic variable provides scheduling points
class EpisodesTest {
    private static List<Node> idleNodes(Sim sim) {
        List<Node> nodes = sim.nodes("n", 3);
        nodes.forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());
        return nodes;
    }

    /** Returns the random numbers of each episode, and the times within it at which a node was down. */
    private static Map<Integer, String> observe(String plan) {
        var seen = new TreeMap<Integer, String>();
        var run = Worlds.run(RunOptions.of(PlanText.parse("format 4\nseed 5\ndelays none\n" + plan)), sim -> {
            List<Node> nodes = idleNodes(sim);
            sim.episodes(4, number -> {
                var text = new StringBuilder(new Random().nextInt() + " " + ThreadLocalRandom.current().nextInt());
                Thread.ofPlatform().start(() -> text.append(" ").append(UUID.randomUUID()).append(" | ")).join();
                sim.faults(Faults.swarm().only(FaultKind.KILL), nodes);
                for (int i = 0; i < 20; i++) {
                    Thread.sleep(250);
                    nodes.forEach(node -> text.append(node.isRunning() ? "" : node.name()));
                    text.append('.');
                }
                seen.put(number, text.toString());
            });
            assertThat(nodes).allMatch(Node::isRunning);
        });
        assertThat(run.failure()).isEmpty();
        assertThat(run.counters()).containsEntry("episodes", (long) seen.size())
                .doesNotContainKey("unfinished episode");
        return seen;
    }

    @Test
    void eachEpisodeHasOtherFaultsAndRandomNumbers() {
        var all = observe("").values();

        assertThat(all).map(text -> text.split(" \\| ", 2)[0]).hasSize(4).doesNotHaveDuplicates();
        assertThat(all).map(text -> text.split(" \\| ", 2)[1]).doesNotHaveDuplicates();
    }

    @Test
    void anEpisodeKeepsThemIfEarlierOnesAreSkipped() {
        assertThat(observe("operations listed\noperation episode 3"))
                .containsExactly(Map.entry(3, String.valueOf(observe("").get(3))));
    }

    @Test
    void aRareRaceIsFoundInLateEpisodesToo() {
        var failed = new ArrayList<Integer>();
        Simulator.seed(0).run(sim -> sim.episodes(100, number -> {
            var seats = new AtomicInteger(1);
            bookTwice(seats);
            if (seats.get() < 0) {
                failed.add(number);
            }
        }));

        assertThat(failed).anyMatch(number -> number > 50);
    }

    private static void bookTwice(AtomicInteger seats) throws InterruptedException {
        Runnable book = () -> {
            if (seats.get() > 0) {
                seats.decrementAndGet();
            }
        };
        var other = Thread.ofPlatform().start(book);
        book.run();
        other.join();
    }

    /** Delays are named by their visit within the run, but chosen by their visit within the episode. */
    @Test
    void theSavedPlanGivesTheSameRun(@TempDir Path directory) throws IOException {
        SimBody body = sim -> {
            List<Node> nodes = idleNodes(sim);
            Thread.ofPlatform().daemon().start(() -> {
                for (var ticks = new AtomicInteger(); ticks.incrementAndGet() > 0;) {
                    LockSupport.parkNanos(5_000_000);
                }
            });
            sim.episodes(8, _ -> {
                sim.faults(Faults.swarm(), nodes);
                bookTwice(new AtomicInteger(1));
                Thread.sleep(300);
            });
        };
        for (long seed = 0; seed < 30; seed++) {
            Path plan = directory.resolve(seed + ".txt");
            RunResult saved = Simulator.seed(seed).planTo(plan).run(body);

            assertThat(List.of(Simulator.seed(seed).run(body).hash(), Simulator.plan(plan).run(body).hash()))
                    .as("seed " + seed).containsOnly(saved.hash());
        }
    }

    private static void failsInEpisode7IfANodeIsDown(Sim sim) throws Exception {
        List<Node> nodes = idleNodes(sim);
        sim.episodes(10, number -> {
            sim.faults(Faults.swarm().only(FaultKind.KILL), nodes);
            for (int i = 0; i < 50; i++) {
                Thread.sleep(100);
                if (number == 7 && !nodes.getFirst().isRunning()) {
                    throw new AssertionError("the first node is down");
                }
            }
        });
    }

    @Tag("slow")
    @Test
    void aFailureNamesItsEpisodeAndShrinkingSkipsTheEarlierOnes() {
        assertThatThrownBy(() -> SeedSweep.seeds(20).run(EpisodesTest::failsInEpisode7IfANodeIsDown)).asString()
                .contains("failed in episode 7: ", "Minimal trigger: 1 fault, 1 operation", "7 operations)",
                        "starts episode 7")
                .doesNotContain("starts episode 6");
    }

    @Test
    void badCallsAreRejected() {
        assertThat(Simulator.seed(0).result(sim -> sim.episodes(0, _ -> sim.now())).failure().orElseThrow())
                .hasMessage("the number of episodes is [0]: expected 1 or more");
        assertThat(Simulator.seed(0).result(sim -> sim.episodes(1, _ -> sim.episodes(1, _ -> sim.now()))).failure()
                .orElseThrow()).hasMessageContaining("episodes cannot be nested");
    }
}
