package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.samples.raft.cluster.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ThreadLocalRandom;

/** Removes a server from the cluster now and then, and adds it again, whatever else happens. */
final class Operator {
    private static final int MOST_PAUSE_MILLIS = 2000;
    private final SortedMap<Integer, Endpoint> servers;
    private final Thread thread = new Thread(this::work, "operator");
    private final long endNanos;
    private int changes;

    private Operator(SortedMap<Integer, Endpoint> servers, Duration duration) {
        this.servers = servers;
        endNanos = System.nanoTime() + duration.toNanos();
    }

    /** Makes changes for the given time. */
    static Operator start(SortedMap<Integer, Endpoint> servers, Duration duration) {
        Operator operator = new Operator(servers, duration);
        operator.thread.start();
        return operator;
    }

    private void work() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        try (RaftClient client = new RaftClient(List.copyOf(servers.values()), KeyValueClient.TIMING)) {
            while (System.nanoTime() - endNanos < 0) {
                Thread.sleep(random.nextInt(MOST_PAUSE_MILLIS));
                int id = 1 + random.nextInt(servers.size());
                insist(() -> client.removeServer(id));
                insist(() -> client.addServer(id, servers.get(id)));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void insist(Change change) {
        while (true) {
            try {
                change.make();
                changes++;
                return;
            } catch (RaftClientException e) {
                // made or not: again it does no harm
            }
        }
    }

    /** Waits until all servers take part again. Returns how many changes there were. */
    int finish() throws InterruptedException {
        thread.join();
        return changes;
    }

    /** A change of servers. */
    private interface Change {
        void make() throws RaftClientException;
    }
}
