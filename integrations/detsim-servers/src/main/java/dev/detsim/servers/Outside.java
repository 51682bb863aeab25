package dev.detsim.servers;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.common.RealCalls;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Product;
import java.util.concurrent.Callable;

/** The {@link RealCalls} of this module. */
final class Outside {
    private Outside() {
    }

    static <T> T get(Sim sim, Callable<T> call) {
        return new RealCalls(sim, "a native server", NativeServerException::new).get(call);
    }

    static void run(Sim sim, Node.Main call) {
        get(sim, () -> {
            call.run();
            return true;
        });
    }

    static Product.Installed find(Sim sim, Product product) {
        return get(sim, () -> product.find(Installations.ofThisMachine()));
    }
}
