package dev.detsim.jepsen;

import dev.detsim.Sim;
import dev.detsim.workload.KeyValueWorkload;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jgroups.JChannel;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.NO_DUPES;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.REDIRECT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.jspecify.annotations.Nullable;

/** The stale reads of https://github.com/jgroups-extras/jgroups-raft/issues/208. They need no fault. */
final class JGroupsRaftFinding {
    /** The map of the calling process. */
    private static final CompletableFuture<ReplicatedStateMachine<String, String>> MAP = new CompletableFuture<>();

    private JGroupsRaftFinding() {
    }

    static void staleRead(Sim sim) throws Exception {
        var nodes = sim.nodes("n", 3);
        nodes.forEach(node -> node.main(() -> member(node.name())).start());
        new KeyValueWorkload(client -> new KeyValueWorkload.Client() {
            @Override
            public @Nullable String get(String key) throws Exception {
                return MAP.get().get(key);
            }

            @Override
            public void put(String key, String value) throws Exception {
                MAP.get().put(key, value);
            }
        }).keys(1).clients(nodes).duration(Duration.ofSeconds(20)).run(sim);
    }

    private static void member(String name) throws Exception {
        var hosts = Stream.of("n1", "n2", "n3").map(host -> new InetSocketAddress(host, 7800)).toList();
        var channel = new JChannel(new TCP().setBindAddress(InetAddress.getLocalHost()).setBindPort(7800),
                new TCPPING().setInitialHosts(hosts).setPortRange(0),
                new MERGE3(), new FD_ALL3(), new NAKACK2().useMcastXmit(false), new UNICAST3(), new STABLE(),
                new NO_DUPES(), new GMS(), new ELECTION(),
                new RAFT().members(List.of("n1", "n2", "n3")).raftId(name).logClass(InMemoryLog.class.getName()),
                new REDIRECT()).name(name);
        var map = new ReplicatedStateMachine<String, String>(channel);
        channel.connect("cluster");
        MAP.complete(map);
    }
}
