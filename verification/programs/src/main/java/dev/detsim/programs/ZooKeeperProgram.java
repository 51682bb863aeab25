package dev.detsim.programs;

import java.nio.file.Files;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** Three ZooKeeper servers, which elect a leader and keep on disk what a client writes. */
public final class ZooKeeperProgram implements Service {
    private static final int PORT = 2181;

    @Override
    public int servers() {
        return 3;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws Exception {
        Files.createDirectories(machine.disk());
        Files.writeString(machine.disk().resolve("myid"), Integer.toString(machine.number()));
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parseProperties(properties(machine));
        Peer peer = new Peer(config);
        peer.start();
        return peer;
    }

    private static Properties properties(Machine machine) {
        Properties properties = new Properties();
        properties.put("dataDir", machine.disk().toString());
        properties.put("clientPortAddress", machine.host());
        properties.put("clientPort", Integer.toString(PORT));
        properties.put("admin.enableServer", "false");
        properties.put("tickTime", "100");
        properties.put("initLimit", "10");
        properties.put("syncLimit", "5");
        for (int i = 0; i < machine.hosts().size(); i++) {
            properties.put("server." + i, machine.hosts().get(i) + ":2888:3888");
        }
        return properties;
    }

    /** A server, and the thread that is in its main method. */
    private static final class Peer extends QuorumPeerMain implements AutoCloseable {
        private final Thread thread;

        Peer(QuorumPeerConfig config) {
            thread = new Thread(() -> run(config));
        }

        void start() {
            thread.start();
        }

        private void run(QuorumPeerConfig config) {
            try {
                runFromConfig(config);
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void close() {
            super.close();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller(String.join(",", hosts.stream().map(host -> host + ":" + PORT).toList()));
    }

    private record Caller(String addresses) implements Client {
        @SuppressWarnings("try") // Closing it may be interrupted.
        @Override
        public String ask(long question) throws Exception {
            CompletableFuture<KeeperState> connected = new CompletableFuture<>();
            try (ZooKeeper zooKeeper = new ZooKeeper(addresses, 1000, event -> connected.complete(event.getState()))) {
                connected.get(1, TimeUnit.SECONDS);
                return write(zooKeeper, "/square-" + question, question * question);
            }
        }

        private static String write(ZooKeeper zooKeeper, String path, long number)
                throws KeeperException, InterruptedException {
            try {
                zooKeeper.create(path, Long.toString(number).getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } catch (KeeperException.NodeExistsException e) {
                // Written by an attempt whose answer was lost.
            }
            int place = zooKeeper.getChildren("/", false).size();
            return new String(zooKeeper.getData(path, false, null)) + " of " + place;
        }

        @Override
        public void close() {
            // Each question has a session of its own.
        }
    }
}
