package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The nodes of several worlds look for their JDBC drivers at once, and do not meet in the JDK. */
class ManyNodesTest {
    private static final int SEEDS = 8;

    @Test
    void aSeedIsTheSameRunBesideOthersAndAlone() throws Exception {
        assertThat(hashes(SEEDS)).isEqualTo(hashes(1));
    }

    private static List<Long> hashes(int atOnce) throws Exception {
        try (ExecutorService pool = Executors.newFixedThreadPool(atOnce)) {
            List<Callable<Long>> runs =
                    LongStream.range(0, SEEDS).<Callable<Long>>mapToObj(seed -> () -> run(seed)).toList();
            return pool.invokeAll(runs).stream().map(Future::resultNow).toList();
        }
    }

    private static long run(long seed) {
        RunResult result = Worlds.run(RunOptions.of(seed), ManyNodesTest::open);
        assertThat(result.failure()).isEmpty();
        return result.hash();
    }

    private static void open(Sim sim) throws InterruptedException {
        sim.nodes("n", 3)
                .forEach(node -> node.main(() -> DriverManager.getConnection("jdbc:h2:./data/x").close()).start());
        Thread.sleep(Duration.ofSeconds(5));
    }
}
