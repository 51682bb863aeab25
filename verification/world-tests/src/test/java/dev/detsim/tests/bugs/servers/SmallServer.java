package dev.detsim.tests.bugs.servers;

import dev.detsim.SimBody;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A server with a mistake, and its right version.
 *
 * @param name  what it does
 * @param wrong makes the one with the mistake, for a directory
 * @param right makes the right one
 * @param use   what clients do with it, and what must be true then
 */
public record SmallServer(String name, Maker wrong, Maker right, Use use) {
    private static final int PORT = 7000;
    private static final Path DATA = Path.of("data");

    /** All of them. */
    public static final List<SmallServer> ALL = List.of(
            new SmallServer("lease", Lease::new, Lease.Right::new, Lease::use),
            new SmallServer("rate limiter", _ -> new RateLimiter(), _ -> new RateLimiter.Right(), RateLimiter::use),
            new SmallServer("session cache", SessionCache::new, SessionCache.Right::new, SessionCache::use),
            new SmallServer("job queue with retries", _ -> new JobQueue(), _ -> new JobQueue.Right(), JobQueue::use),
            new SmallServer("leader lock with time-out", _ -> new LeaderLock(), _ -> new LeaderLock.Right(),
                    LeaderLock::use),
            new SmallServer("write-behind cache", WriteBehindCache::new, WriteBehindCache.Right::new,
                    WriteBehindCache::use),
            new SmallServer("two-step transfer", Transfer::new, Transfer.Right::new, Transfer::use),
            new SmallServer("connection pool", _ -> new ConnectionPool(), _ -> new ConnectionPool.Right(),
                    ConnectionPool::use),
            new SmallServer("payments by request id", _ -> new Payments(), _ -> new Payments.Right(), Payments::use),
            new SmallServer("failure detector", _ -> new FailureDetector(), _ -> new FailureDetector.Right(),
                    FailureDetector::use));

    interface Maker {
        Service in(Path directory) throws Exception;
    }

    interface Use {
        void of(Client server) throws Exception;
    }

    /** A world in which it makes its mistake: the server on a machine of its own, its clients on another. */
    public SimBody wrongWorld() {
        return world(wrong);
    }

    /** The same with the right version. */
    public SimBody rightWorld() {
        return world(right);
    }

    private SimBody world(Maker version) {
        return sim -> {
            sim.node("server").main(() -> Server.serve(new ServerSocket(PORT), version.in(Files.createDirectory(DATA))))
                    .start();
            use.of(new Client("server", PORT));
        };
    }

    @Override
    public String toString() {
        return name;
    }
}
