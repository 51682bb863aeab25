package dev.detsim.programs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.TimeDuration;

/** Three servers of Apache Ratis, which agree on the order of numbers by Raft and keep their logs on disk. */
public final class RatisProgram implements Service {
    private static final int PORT = 9872;

    @Override
    public int servers() {
        return 3;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws IOException {
        RaftProperties properties = properties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(machine.disk().toFile()));
        NettyConfigKeys.Server.setHost(properties, machine.host());
        NettyConfigKeys.Server.setPort(properties, PORT);
        RaftGroup group = group(machine.hosts());
        RaftServer server = RaftServer.newBuilder().setServerId(peer(machine.hosts(), machine.number()).getId())
                .setGroup(group).setOption(StartupOption.RECOVER).setProperties(properties).setStateMachine(new Order())
                .build();
        server.start();
        return server;
    }

    private static RaftProperties properties() {
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.valueOf(300, TimeUnit.MILLISECONDS));
        return properties;
    }

    private static RaftGroup group(List<String> hosts) {
        return RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(0, 1)),
                IntStream.range(0, hosts.size()).mapToObj(i -> peer(hosts, i)).toList());
    }

    private static RaftPeer peer(List<String> hosts, int number) {
        return RaftPeer.newBuilder().setId("peer" + number).setAddress(hosts.get(number) + ":" + PORT).build();
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller(RaftClient.newBuilder().setProperties(properties()).setRaftGroup(group(hosts))
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(3, TimeDuration.ONE_MILLISECOND))
                .build());
    }

    private record Caller(RaftClient client) implements Client {
        @Override
        public String ask(long question) throws IOException {
            RaftClientReply reply = client.io().send(Message.valueOf(Long.toString(question)));
            return reply.getMessage().getContent().toStringUtf8();
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }

    /** Numbers in the order in which they came first. */
    private static final class Order extends BaseStateMachine {
        private final Map<String, Integer> places = new LinkedHashMap<>();

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            String number = entry.getStateMachineLogEntry().getLogData().toString(StandardCharsets.UTF_8);
            places.putIfAbsent(number, places.size() + 1);
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.valueOf(number + " came as " + places.get(number)));
        }
    }
}
