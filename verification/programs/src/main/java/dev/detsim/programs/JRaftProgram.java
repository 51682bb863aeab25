package dev.detsim.programs;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** Three servers of SOFAJRaft, which agree on the order of numbers by Raft and keep their logs in RocksDB. */
public final class JRaftProgram implements Service {
    /** That of the first; they listen at all addresses of their machine. */
    private static final int PORT = 8081;
    private static final int MILLIS = 300;
    private static final Logger HESSIAN = Logger.getLogger("com.caucho.hessian");

    @Override
    public int servers() {
        return 3;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws IOException {
        switchLogsOff();
        Files.createDirectories(machine.disk());
        PeerId self = peers(machine.hosts()).get(machine.number());
        RpcServer rpc = RaftRpcServerFactory.createRaftRpcServer(self.getEndpoint());
        RaftGroupService service = new RaftGroupService("numbers", self, options(machine), rpc);
        rpc.registerProcessor(new Questions(service));
        service.start();
        return () -> {
            service.shutdown();
            service.join();
        };
    }

    /** One needs an older Logback; the other names a module by its hash, which depends on the collector. */
    private static void switchLogsOff() {
        System.setProperty("sofa.middleware.log.disable", "true");
        HESSIAN.setLevel(Level.OFF);
    }

    private static NodeOptions options(Machine machine) {
        NodeOptions options = new NodeOptions();
        options.setFsm(new Order());
        options.setLogUri(machine.disk().resolve("log").toString());
        options.setRaftMetaUri(machine.disk().resolve("meta").toString());
        options.setElectionTimeoutMs(MILLIS);
        options.setInitialConf(new Configuration(peers(machine.hosts())));
        return options;
    }

    private static List<PeerId> peers(List<String> hosts) {
        return IntStream.range(0, hosts.size()).mapToObj(i -> new PeerId(hosts.get(i), PORT + i)).toList();
    }

    @Override
    public Client connect(List<String> hosts) {
        switchLogsOff();
        RpcClient client = RpcFactoryHelper.rpcFactory().createRpcClient();
        client.init(new RpcOptions());
        return new Caller(client, peers(hosts));
    }

    private record Caller(RpcClient client, List<PeerId> peers) implements Client {
        @Override
        public String ask(long question) throws Exception {
            for (PeerId peer : peers) {
                String answer = (String) client.invokeSync(peer.getEndpoint(), Long.toString(question), MILLIS);
                if (!answer.isEmpty()) {
                    return answer;
                }
            }
            throw new IOException("nobody leads");
        }

        @Override
        public void close() {
            client.shutdown();
        }
    }

    /** Has the leader add a number to the log. Others have no answer. */
    private record Questions(RaftGroupService service) implements RpcProcessor<String> {
        @Override
        public void handleRequest(RpcContext context, String number) {
            Node node = service.getRaftNode();
            if (node != null && node.isLeader()) {
                node.apply(new Task(StandardCharsets.UTF_8.encode(number), new Answer(context)));
            } else {
                context.sendResponse("");
            }
        }

        @Override
        public String interest() {
            return String.class.getName();
        }
    }

    /** Waits for the number to be applied. */
    private static final class Answer implements Closure {
        private final RpcContext context;
        private String text = "";

        Answer(RpcContext context) {
            this.context = context;
        }

        @Override
        public void run(Status status) {
            context.sendResponse(text);
        }
    }

    /** Numbers in the order in which they came first. */
    private static final class Order extends StateMachineAdapter {
        private final Map<String, Integer> places = new LinkedHashMap<>();

        @Override
        public void onApply(Iterator entries) {
            while (entries.hasNext()) {
                String number = StandardCharsets.UTF_8.decode(entries.getData().duplicate()).toString();
                places.putIfAbsent(number, places.size() + 1);
                if (entries.done() instanceof Answer answer) {
                    answer.text = number + " came as " + places.get(number);
                    answer.run(Status.OK());
                }
                entries.next();
            }
        }
    }
}
