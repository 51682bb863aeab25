package dev.detsim.systems;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.LockWorkload;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;

/** Clients of Curator that share a lock, on the servers of {@link ZooKeeperCluster}. For {@code build/score}. */
final class CuratorCluster {
    /** Outlasts the ordinary faults, so that a client does not lose a lock that it believes to hold. */
    private static final int SESSION_MILLIS = 60_000;

    @Simulation
    void lock(Sim sim) throws Exception {
        List<Node> servers = ZooKeeperCluster.start(sim, "maxSessionTimeout=" + SESSION_MILLIS + "\n");
        sim.faults(Faults.swarm(), servers);
        new LockWorkload(_ -> new Client()).operations(60).run(sim);
    }

    private static final class Client implements LockWorkload.Client {
        private final CuratorFramework curator = CuratorFrameworkFactory.newClient("zk1:2181,zk2:2181,zk3:2181",
                SESSION_MILLIS, 2_000, new RetryNTimes(3, 100));
        private final InterProcessMutex mutex = new InterProcessMutex(curator, "/lock");

        Client() {
            curator.start();
        }

        @Override
        public boolean tryLock() throws Exception {
            return mutex.acquire(200, TimeUnit.MILLISECONDS);
        }

        @Override
        public void unlock() throws Exception {
            if (mutex.isOwnedByCurrentThread()) {
                mutex.release();
            }
        }

        @Override
        public void close() {
            curator.close();
        }
    }
}
