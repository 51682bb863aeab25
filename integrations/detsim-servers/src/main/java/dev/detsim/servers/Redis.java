package dev.detsim.servers;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.process.Product;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The installed Redis or {@linkplain Valkey Valkey} as a node of a simulation. {@link NativeServer} describes how it runs.
 *
 * <pre>{@code
 * Redis primary = Redis.start(sim, "primary", "appendonly yes");
 * Redis replica = Redis.start(sim, "replica", "replicaof primary 6379");
 * }</pre>
 */
public final class Redis {
    private static final int PORT = 6379;
    private static final int SENTINEL_PORT = 26_379;

    private final Node node;
    private final int port;

    private Redis(Node node, int port) {
        this.node = node;
        this.port = port;
    }

    /**
     * Starts Redis on a new node, and returns when it accepts connections.
     *
     * @param settings lines of {@code redis.conf}. If one begins with {@code sentinel}, the server is a Sentinel
     * @throws NativeServerException if Redis is not installed, or rejects a setting
     */
    public static Redis start(Sim sim, String name, String... settings) throws InterruptedException {
        return start(sim, name, Outside.find(sim, Product.REDIS), List.of(settings));
    }

    static Redis start(Sim sim, String name, Product.Installed server, List<String> settings)
            throws InterruptedException {
        String text = "protected-mode no\n" + String.join("\n", settings) + "\n";
        boolean isSentinel = Pattern.compile("(?im)^\\s*sentinel\\s").matcher(text).find();
        int port = isSentinel ? SENTINEL_PORT : PORT;
        for (Matcher line = Pattern.compile("(?im)^\\s*port\\s+\"?(\\d{1,5})\\b").matcher(text); line.find();) {
            port = Integer.parseInt(line.group(1));
        }
        String[] arguments = isSentinel ? new String[] {"redis.conf", "--sentinel"} : new String[] {"redis.conf"};
        return new Redis(NativeServer.command(server.program().toString(), arguments).file("redis.conf", text)
                .start(sim, name, port), port);
    }

    /** Returns the server's node, for faults. Its name is the server's host name. */
    public Node node() {
        return node;
    }

    /** Returns the TCP port on the simulated network. */
    public int port() {
        return port;
    }

    /** Returns the address for clients, such as {@code redis://primary:6379}. */
    public String url() {
        return "redis://" + node.name() + ":" + port;
    }

    @Override
    public String toString() {
        return url();
    }
}
