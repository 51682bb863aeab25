package dev.detsim.tests.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Test;

/** What a process draws, counts and hashes is its own: other processes of the world move nothing of it. */
class NeighboursTest {
    private static final int OBJECTS = 20;

    @Test
    void aProcessIsTheSameAloneAndBesideOthers() {
        List<String> alone = seen(sim -> {});
        assertThat(seen(sim -> start(sim, "b"))).isEqualTo(alone);
        assertThat(seen(sim -> {
            start(sim, "b");
            Thread.sleep(1);
            start(sim, "c").restart();
        })).isEqualTo(alone);
        assertThat(seen(sim -> look())).as("beside a busy body").isEqualTo(alone);
    }

    @Test
    void twoNodesAndTwoRunsOfOneDiffer() {
        List<List<String>> runs = new ArrayList<>();
        run(sim -> {
            for (String name : List.of("a", "b")) {
                Node node = sim.node(name).main(() -> runs.add(look())).start();
                Thread.sleep(1);
                node.restart();
                Thread.sleep(1);
            }
        });
        assertThat(runs).hasSize(4);
        for (int value = 0; value < 4; value++) {
            int i = value;
            assertThat(runs.stream().map(run -> run.get(i))).doesNotHaveDuplicates();
        }
        assertThat(runs.stream().map(run -> run.get(4))).as("ids and names of threads")
                .containsOnly(runs.get(0).get(4));
    }

    /** What the process of node "a" sees in a world with these others. */
    private static List<String> seen(SimBody others) {
        List<String> seen = new ArrayList<>();
        run(sim -> {
            others.run(sim);
            sim.node("a").main(() -> seen.addAll(look())).start();
            Thread.sleep(1000);
        });
        assertThat(seen).isNotEmpty();
        return seen;
    }

    private static Node start(Sim sim, String name) {
        return sim.node(name).main(NeighboursTest::look).start();
    }

    private static void run(SimBody body) {
        Worlds.run(RunOptions.of(5).heldUp(Delays.NONE), body).failure().ifPresent(e -> {
            throw new AssertionError(e);
        });
    }

    private static List<String> look() throws Exception {
        List<String> seen = new ArrayList<>();
        seen.add("hashes " + new Object().hashCode() + " " + System.identityHashCode(System.out));
        seen.add("order " + order());
        seen.add("random " + ThreadLocalRandom.current().nextLong() + " " + Math.random());
        seen.add("name " + UUID.randomUUID());
        seen.add("threads " + threads());
        return seen;
    }

    private static List<Integer> order() {
        Map<Object, Integer> map = new HashMap<>();
        for (int i = 0; i < OBJECTS; i++) {
            map.put(new Object(), i);
        }
        return List.copyOf(map.values());
    }

    private static List<String> threads() throws Exception {
        Callable<String> me = () -> Thread.currentThread().threadId() + " " + Thread.currentThread().getName();
        List<String> seen = new ArrayList<>(List.of(me.call()));
        try (var pool = Executors.newFixedThreadPool(1); var virtual = Executors.newVirtualThreadPerTaskExecutor()) {
            seen.add(pool.submit(me).get());
            seen.add(virtual.submit(me).get());
        }
        return seen;
    }
}
