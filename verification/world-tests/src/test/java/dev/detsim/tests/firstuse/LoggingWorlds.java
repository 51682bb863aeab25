package dev.detsim.tests.firstuse;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Run in a JVM of its own: worlds whose nodes log, as many at once as its argument says. Prints what came of each. */
final class LoggingWorlds {
    /** What a line with a result begins with: loggers print as well. */
    static final String MARK = "ran ";
    private static final int SEEDS = 8;
    /** The first world rewrites the classes of a library in one step. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private LoggingWorlds() {
    }

    public static void main(String[] args) throws Exception {
        try (ExecutorService pool = Executors.newFixedThreadPool(Integer.parseInt(args[0]))) {
            List<Future<RunResult>> runs = LongStream.range(0, SEEDS)
                    .mapToObj(seed -> pool
                            .submit(() -> Worlds.run(RunOptions.of(seed).watched(PATIENCE), LoggingWorlds::body)))
                    .toList();
            for (Future<RunResult> run : runs) {
                RunResult r = run.get();
                System.out.println(MARK + r.seed() + " " + r.hash() + " " + r.nanos() + " " + r.failure());
            }
        }
    }

    private static void body(Sim sim) throws InterruptedException {
        sim.nodes("n", 2).forEach(node -> node.main(Server::run).start());
        Thread.sleep(10);
    }

    /** Has a logger, as all code has. */
    private static final class Server {
        private static final Logger LOG = LoggerFactory.getLogger(Server.class);

        static void run() {
            LOG.info("hello");
            LOG.warn("again", new IllegalStateException("planted"));
            System.out.println("logged by " + LOG.hashCode());
        }
    }
}
