package dev.detsim.programs;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jgroups.JChannel;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.blocks.RpcDispatcher;

/** Three members of a JGroups cluster, and the client as a fourth, which calls a method of all others at once. */
abstract class JGroupsCluster implements Service {
    private static final int PATIENCE_MILLIS = 1000;

    /** A member that has not joined yet. */
    abstract JChannel member(Machine machine) throws Exception;

    /** The same for the client, which knows the others only. */
    abstract JChannel client(List<String> hosts) throws Exception;

    /** The address of this machine. In a plain JVM, where all members are on one, that of loopback. */
    static InetAddress address(List<String> hosts) throws UnknownHostException {
        return InetAddress.getByName(hosts.getFirst()).isLoopbackAddress() ? InetAddress.getLoopbackAddress()
                : InetAddress.getLocalHost();
    }

    @Override
    public final int servers() {
        return 3;
    }

    @Override
    public final AutoCloseable serve(Machine machine) throws Exception {
        return new Caller(join(member(machine), machine.hosts()), servers());
    }

    @Override
    public final Client connect(List<String> hosts) throws Exception {
        return new Caller(join(client(hosts), hosts), servers());
    }

    /** By a name that no other process uses. */
    private static RpcDispatcher join(JChannel channel, List<String> hosts) throws Exception {
        RpcDispatcher dispatcher = new RpcDispatcher(channel.setDiscardOwnMessages(true), new Squares());
        channel.connect("cluster of " + hosts);
        return dispatcher;
    }

    /** What members call. */
    public static final class Squares {
        public long square(long number) {
            return number * number;
        }
    }

    private record Caller(RpcDispatcher dispatcher, int servers) implements Client {
        @Override
        public String ask(long question) throws Exception {
            List<Long> answers = dispatcher.<Long>callRemoteMethods(null, "square", new Object[] {question},
                    new Class<?>[] {long.class}, RequestOptions.SYNC().setTimeout(PATIENCE_MILLIS)).getResults();
            if (answers.size() < servers) {
                throw new IOException(answers.size() + " answers");
            }
            return answers.toString();
        }

        @Override
        public void close() {
            dispatcher.getChannel().close();
            dispatcher.stop();
        }
    }
}
