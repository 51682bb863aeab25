package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.samples.raft.cluster.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Removes a server from the cluster now and then, and adds it again, whatever else happens. */
final class Operator {
    private final SortedMap<Integer, Endpoint> servers;
    private final Shape shape;
    private final Thread thread = new Thread(this::work, "operator");
    private final long endNanos;
    private int changes;

    private Operator(SortedMap<Integer, Endpoint> servers, Shape shape, Duration duration) {
        this.shape = shape;
        this.servers = servers;
        endNanos = System.nanoTime() + duration.toNanos();
    }

    /** Makes changes for the given time. */
    static Operator start(SortedMap<Integer, Endpoint> servers, Shape shape, Duration duration) {
        Operator operator = new Operator(servers, shape, duration);
        operator.thread.start();
        return operator;
    }

    private void work() {
        try (RaftClient client = new RaftClient(List.copyOf(servers.values()), shape.clientTiming())) {
            while (pause()) {
                int id = 1 + ThreadLocalRandom.current().nextInt(servers.size());
                insist(() -> client.removeServer(id));
                if (ThreadLocalRandom.current().nextBoolean()) {
                    pause();
                }
                insist(() -> client.addServer(id, servers.get(id)));
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sleeps for a random time, but not beyond the end. Returns whether time is left. */
    private boolean pause() throws InterruptedException {
        long pause = ThreadLocalRandom.current().nextLong(shape.operatorPause().toNanos());
        long left = endNanos - System.nanoTime();
        TimeUnit.NANOSECONDS.sleep(Math.min(pause, left));
        return pause < left;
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
