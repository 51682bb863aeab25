package dev.detsim.programs;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import java.io.IOException;
import java.util.List;

/** Three members of a Hazelcast cluster, which share a map, and a client that writes into it. */
public final class HazelcastProgram implements Service {
    private static final int PORT = 5701;

    @Override
    public int servers() {
        return 3;
    }

    @Override
    public AutoCloseable serve(Machine machine) {
        Config config = new Config().setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.local.localAddress", machine.host())
                .setProperty("hazelcast.socket.bind.any", "false");
        config.getNetworkConfig().setPort(PORT).setPublicAddress(machine.host());
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(machine.hosts());
        return Hazelcast.newHazelcastInstance(config)::shutdown;
    }

    @Override
    public Client connect(List<String> hosts) {
        ClientConfig config = new ClientConfig();
        hosts.forEach(host -> config.getNetworkConfig().addAddress(host + ":" + PORT));
        return new Caller(HazelcastClient.newHazelcastClient(config), servers());
    }

    private record Caller(HazelcastInstance client, int servers) implements Client {
        @Override
        public String ask(long question) throws IOException {
            int members = client.getCluster().getMembers().size();
            if (members < servers) {
                throw new IOException(members + " members");
            }
            IMap<Long, Long> squares = client.getMap("squares");
            squares.put(question, question * question);
            return squares.get(question) + " of " + members;
        }

        @Override
        public void close() {
            client.shutdown();
        }
    }
}
