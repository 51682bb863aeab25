package dev.detsim.systems;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.SetWorkload;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Three Ratis servers under the default faults, for {@code build/compare} and {@code build/score}. */
final class RatisCluster {
    private static final int PORT = 9872;

    void run(Sim sim) throws Exception {
        sim.faults(Faults.swarm(), start(sim, SupportedRpcType.GRPC, _ -> new Elements()));
        new SetWorkload(_ -> new Client(connect(SupportedRpcType.GRPC), Optional.empty())).run(sim);
    }

    @Simulation
    void eachServerWithGrpc(Sim sim) throws Exception {
        checkEachServer(sim, SupportedRpcType.GRPC, _ -> new ExitingElements());
    }

    @Simulation
    void eachServerWithNetty(Sim sim) throws Exception {
        checkEachServer(sim, SupportedRpcType.NETTY, _ -> new ExitingElements());
    }

    static void checkEachServer(Sim sim, SupportedRpcType transport, Application application) throws Exception {
        List<Node> servers = start(sim, transport, application);
        sim.faults(Faults.swarm(), servers);
        new SetWorkload(
                index -> new Client(connect(transport), Optional.of(RaftPeerId.valueOf(servers.get(index).name()))))
                .servers(servers).run(sim);
    }

    private static List<Node> start(Sim sim, SupportedRpcType transport, Application application)
            throws InterruptedException {
        List<Node> servers = sim.nodes("r", 3);
        for (Node server : servers) {
            server.restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1))
                    .main(() -> serve(server.name(), transport, application))
                    .start();
        }
        for (Node server : servers) {
            server.awaitPort(PORT, Duration.ofSeconds(30));
        }
        return servers;
    }

    private static RaftProperties properties(SupportedRpcType transport) {
        var properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, transport);
        return properties;
    }

    private static RaftClient connect(SupportedRpcType transport) {
        return RaftClient.newBuilder().setProperties(properties(transport)).setRaftGroup(group())
                .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(20,
                        TimeDuration.valueOf(100, TimeUnit.MILLISECONDS)))
                .build();
    }

    private static RaftGroup group() {
        return RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(0, 1)), Stream.of("r1", "r2", "r3")
                .map(host -> RaftPeer.newBuilder().setId(host).setAddress(host + ":" + PORT).build()).toList());
    }

    private static void serve(String host, SupportedRpcType transport, Application application) throws Exception {
        var properties = properties(transport);
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File("/data")));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("16KB"));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("32KB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("64KB"));
        GrpcConfigKeys.Server.setPort(properties, PORT);
        properties.setInt("raft.netty.server.port", PORT);
        Elements stateMachine = application.create(properties);
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> exit(failure));
        RaftServer.newBuilder().setServerId(RaftPeerId.valueOf(host)).setGroup(group()).setProperties(properties)
                .setOption(RaftStorage.StartupOption.RECOVER).setStateMachine(stateMachine).build().start();
        new CountDownLatch(1).await();
    }

    /** Ratis leaves it to the application to stop when the log cannot be opened or written. */
    @SuppressWarnings("SystemExitOutsideMain")
    private static void exit(Throwable failure) {
        failure.printStackTrace();
        System.exit(1);
    }

    /** The part of a server that differs between tests. */
    interface Application {
        /** Returns a new state machine, and adds the settings that it needs. */
        Elements create(RaftProperties properties);
    }

    /** A set of numbers, which a server rebuilds from its log. */
    static class Elements extends BaseStateMachine {
        final Set<String> elements = new LinkedHashSet<>();

        @Override
        public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            elements.add(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }

        @Override
        public void notifyLogFailed(Throwable cause, RaftProtos.LogEntryProto entry) {
            exit(cause);
        }

        @Override
        public synchronized CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(Message.valueOf(String.join("\n", elements)));
        }
    }

    /** Ratis closes a server after a long pause or a failed read of its log, and leaves the process running. */
    private static final class ExitingElements extends Elements {
        @Override
        public void close() {
            exit(new IOException("Ratis has closed the server"));
        }
    }

    /** A client that reads from one server, or else from the leader. */
    private record Client(RaftClient client, Optional<RaftPeerId> server) implements SetWorkload.Client {
        @Override
        public void add(long element) throws IOException {
            text(client.io().send(Message.valueOf(Long.toString(element))));
        }

        @Override
        public List<Long> read() throws IOException {
            return text(server.isPresent() ? client.io().sendStaleRead(Message.EMPTY, 0, server.get())
                    : client.io().sendReadOnly(Message.EMPTY)).lines().map(Long::valueOf).toList();
        }

        private static String text(RaftClientReply reply) throws IOException {
            if (!reply.isSuccess()) {
                throw reply.getException();
            }
            return reply.getMessage().getContent().toStringUtf8();
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }
}
