package dev.detsim.servers;

import dev.detsim.Sim;
import dev.detsim.servers.process.Product;
import java.util.List;

/** Starts the installed Valkey as a node of a simulation. It has the settings and the clients of {@link Redis}. */
public final class Valkey {
    private Valkey() {
    }

    /**
     * Starts Valkey on a new node, and returns when it accepts connections.
     *
     * @param settings lines of {@code valkey.conf}. If one begins with {@code sentinel}, the server is a Sentinel
     * @throws NativeServerException if Valkey is not installed, or rejects a setting
     */
    public static Redis start(Sim sim, String name, String... settings) throws InterruptedException {
        return Redis.start(sim, name, Outside.find(sim, Product.VALKEY), List.of(settings));
    }
}
