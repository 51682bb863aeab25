package dev.detsim.workloads;

import dev.detsim.Node;
import dev.detsim.Sim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Starts three ZooKeeper servers, creates 11 znodes, and updates one of them 20 times. */
final class Ensemble {
    private static final int SERVERS = 3;

    private interface Request {
        void send() throws KeeperException, InterruptedException;
    }

    void threeServers(Sim sim) throws Exception {
        for (Node server : sim.nodes("zk", SERVERS)) {
            String id = server.name().substring("zk".length());
            server.main(() -> serve(id)).start();
        }
        var client = new ZooKeeper("zk1:2181,zk2:2181,zk3:2181", 4_000, _ -> {
        });
        sim.eventually("a session", Duration.ofMinutes(2), () -> client.getState().isConnected());
        for (int i = 0; i <= 10; i++) {
            String path = "/n" + i;
            retry(() -> client.create(path, new byte[8], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        for (int i = 0; i < 20; i++) {
            var stat = new Stat();
            retry(() -> client.setData("/n0", client.getData("/n0", false, stat), stat.getVersion()));
        }
    }

    private static void retry(Request request) throws KeeperException, InterruptedException {
        while (true) {
            try {
                request.send();
                return;
            } catch (KeeperException.NodeExistsException createdByAnEarlierAttempt) {
                return;
            } catch (KeeperException.ConnectionLossException electionUnderWay) {
                Thread.sleep(100);
            }
        }
    }

    private static void serve(String id) throws Exception {
        Files.writeString(Files.createDirectories(Path.of("/data")).resolve("myid"), id);
        var settings = new Properties();
        settings.setProperty("tickTime", "200");
        settings.setProperty("initLimit", "25");
        settings.setProperty("syncLimit", "10");
        settings.setProperty("admin.enableServer", "false");
        settings.setProperty("dataDir", "/data");
        settings.setProperty("clientPort", "2181");
        for (int i = 1; i <= SERVERS; i++) {
            settings.setProperty("server." + i, "zk" + i + ":2888:3888");
        }
        var config = new QuorumPeerConfig();
        config.parseProperties(settings);
        new QuorumPeerMain().runFromConfig(config);
    }
}
