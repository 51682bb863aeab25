package dev.detsim.jepsen;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IAtomicLong;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Lock;

/** Starts a cluster of three members. From version 3.12, the counter and the lock are those of the CP subsystem. */
final class HazelcastMember {
    /** Whether members wait for a heartbeat as long as their release does by default, which is five minutes in 3.8.3. */
    static final boolean HAS_DEFAULT_HEARTBEAT = Boolean.getBoolean("jepsen.defaultHeartbeat");

    private static final boolean HAS_CP = Config.class.getResource("cp/CPSubsystemConfig.class") != null;

    private HazelcastMember() {
    }

    static List<Node> startWithPartitions(Sim sim) throws Exception {
        var nodes = sim.nodes("n", 3);
        var joined = new CountDownLatch(nodes.size());
        nodes.forEach(node -> node.main(() -> join(joined)).start());
        joined.await();
        var faults = Faults.swarm().only(FaultKind.PARTITION).pace(Duration.ofSeconds(5), Duration.ofSeconds(15));
        sim.faults(HAS_DEFAULT_HEARTBEAT ? faults.withLongOutages() : faults, nodes);
        return nodes;
    }

    private static void join(CountDownLatch joined) {
        var config = new Config("member");
        Map.of("logging.type", "none", "phone.home.enabled", "false", "partition.count", "7",
                "heartbeat.interval.seconds", "1",
                "max.no.heartbeat.seconds", "5", "merge.first.run.delay.seconds", "5", "merge.next.run.delay.seconds",
                "5",
                "initial.min.cluster.size", "3")
                .forEach((name, value) -> config.setProperty("hazelcast." + name, value));
        config.getProperties().keySet()
                .removeIf(name -> HAS_DEFAULT_HEARTBEAT && name.toString().contains("heartbeat"));
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember("n1:5701,n2:5701,n3:5701");
        if (HAS_CP) {
            config.getCPSubsystemConfig().setCPMemberCount(3);
        }
        Hazelcast.newHazelcastInstance(config);
        counter().get();
        joined.countDown();
    }

    static HazelcastInstance instance() {
        return Hazelcast.getHazelcastInstanceByName("member");
    }

    @SuppressWarnings("deprecation") // Version 3.8.3 has only the deprecated counter.
    static IAtomicLong counter() {
        return HAS_CP ? instance().getCPSubsystem().getAtomicLong("counter") : instance().getAtomicLong("counter");
    }

    @SuppressWarnings("deprecation") // Version 3.8.3 has only the deprecated lock.
    static Lock lock() {
        return HAS_CP ? instance().getCPSubsystem().getLock("lock") : instance().getLock("lock");
    }
}
