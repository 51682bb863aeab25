package dev.detsim.systems;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.SetWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three ZooKeeper servers under the default faults, for {@code build/compare} and {@code build/score}. Maven does not run it, because it finds bugs of ZooKeeper. */
final class ZooKeeperCluster {
    private static final int PORT = 2181;

    void run(Sim sim) throws Exception {
        List<Node> servers = start(sim, "");
        sim.faults(Faults.swarm(), servers);
        workload(servers).run(sim);
    }

    @Simulation
    void eachServer(Sim sim) throws Exception {
        checkEachServer(sim, Faults.swarm(), "");
    }

    @Simulation
    void withoutQuorum(Sim sim) throws Exception {
        checkEachServer(sim, Faults.swarm().quorum(0), "");
    }

    static void checkEachServer(Sim sim, Faults faults, String extraSettings) throws Exception {
        List<Node> servers = start(sim, extraSettings);
        sim.faults(faults, servers);
        workload(servers).servers(servers).withMinorityFailure().run(sim);
    }

    private static SetWorkload workload(List<Node> servers) {
        return new SetWorkload(index -> new Client(servers.get(index).name() + ":" + PORT));
    }

    static List<Node> start(Sim sim, String extraSettings) throws InterruptedException {
        List<Node> servers = sim.nodes("zk", 3);
        for (Node server : servers) {
            server.property("zookeeper.admin.enableServer", "false").property("zookeeper.preAllocSize", "16")
                    .property("zookeeper.jmx.log4j.disable", "true")
                    .restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1))
                    .main(() -> serve(server.name().substring("zk".length()), extraSettings)).start();
        }
        for (Node server : servers) {
            server.awaitPort(PORT, Duration.ofSeconds(30));
        }
        return servers;
    }

    private static void serve(String id, String extraSettings) throws Exception {
        Files.writeString(Files.createDirectories(Path.of("/data")).resolve("myid"), id);
        Path settings = Files.writeString(Path.of("/tmp/zoo.cfg"), """
                dataDir=/data
                clientPort=2181
                tickTime=200
                initLimit=10
                syncLimit=5
                server.1=zk1:2888:3888
                server.2=zk2:2888:3888
                server.3=zk3:2888:3888
                """ + extraSettings);
        QuorumPeerMain.main(new String[] {settings.toString()});
    }

    private static final class Client implements SetWorkload.Client {
        private final String address;
        private ZooKeeper session;

        Client(String address) throws IOException {
            this.address = address;
            session = connect(address);
        }

        private static ZooKeeper connect(String address) throws IOException {
            return new ZooKeeper(address, 4_000, _ -> {});
        }

        /** A long outage expires the session. */
        private ZooKeeper live() throws IOException {
            if (!session.getState().isAlive()) {
                session = connect(address);
            }
            return session;
        }

        @Override
        public void add(long element) throws Exception {
            live().create("/n" + element, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }

        @Override
        public List<Long> read() throws Exception {
            var synced = new CompletableFuture<KeeperException.Code>();
            live().sync("/", (code, _, _) -> synced.complete(KeeperException.Code.get(code)), this);
            if (synced.get() != KeeperException.Code.OK) {
                throw KeeperException.create(synced.get());
            }
            return session.getChildren("/", false).stream().filter(name -> name.startsWith("n"))
                    .map(name -> Long.valueOf(name.substring(1))).toList();
        }

        @Override
        public void close() throws InterruptedException {
            session.close();
        }
    }
}
