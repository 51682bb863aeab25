package dev.detsim.tests.environment;

import java.io.IOException;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.Security;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** Describes behavior that the JDK fixes once per JVM. It runs on a real JVM and on nodes, and connects only to its own loopback socket. */
final class ConfiguredProgram {
    /** The system property whose value the program gives to the security property of the same name. */
    static final String DISABLED = "jdk.tls.disabledAlgorithms";

    private ConfiguredProgram() {
    }

    public static void main(String[] args) throws Exception {
        describe().forEach(System.out::println);
    }

    static List<String> describe() throws Exception {
        return Stream.of(ipv4(), tls(), commonPool(), serialVersion()).flatMap(List::stream).toList();
    }

    private static List<String> ipv4() throws IOException {
        InetAddress six = InetAddress.ofLiteral("::1");
        boolean hasSix = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses)
                .anyMatch(Inet6Address.class::isInstance);
        try (var server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                var socket = new Socket();
                var unbound = new ServerSocket();
                var channel = SocketChannel.open()) {
            var target = new InetSocketAddress(six, server.socket().getLocalPort());
            return List.of("has IPv6: " + hasSix, "reachable: " + six.isReachable(100), outcome(() -> {
                socket.connect(target);
                return "connected";
            }), outcome(() -> {
                unbound.bind(new InetSocketAddress(six, 0));
                return "bound";
            }), outcome(() -> channel.connect(target)), outcome(() -> {
                SocketChannel.open(StandardProtocolFamily.INET6).close();
                return "opened";
            }));
        }
    }

    private static String outcome(Callable<?> call) {
        try {
            return String.valueOf(call.call());
        } catch (Exception e) {
            return e.toString();
        }
    }

    private static List<String> tls() throws Exception {
        String disabled = System.getProperty(DISABLED);
        if (disabled != null) {
            Security.setProperty(DISABLED, disabled);
        }
        var engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        return List.of("protocols: " + List.of(engine.getEnabledProtocols()),
                "suites: " + List.of(engine.getEnabledCipherSuites()));
    }

    private static List<String> commonPool() throws Exception {
        Thread caller = Thread.currentThread();
        ForkJoinTask<Thread> task = ForkJoinTask.adapt(Thread::currentThread).fork();
        String forked = "a forked task runs in the caller: " + task.get().equals(caller);
        CompletableFuture.runAsync(() -> {}).get();
        return List.of(forked, "parallelism after an asynchronous task: " + ForkJoinPool.commonPool().getParallelism());
    }

    private static List<String> serialVersion() {
        long version = ObjectStreamClass.lookup(WithoutVersion.class).getSerialVersionUID();
        String described = ObjectStreamClass.lookup(WithVersion.class).getName();
        return List.of("version: " + version, "described: " + described,
                "initialized: " + System.getProperty("without") + " " + System.getProperty("with"));
    }

    @SuppressWarnings("serial")
    private static final class WithoutVersion implements Serializable {
        static {
            System.setProperty("without", "yes");
        }
    }

    private static final class WithVersion implements Serializable {
        private static final long serialVersionUID = 7;

        static {
            System.setProperty("with", "yes");
        }
    }
}
