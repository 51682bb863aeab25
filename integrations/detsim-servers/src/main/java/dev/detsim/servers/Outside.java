package dev.detsim.servers;

import static java.util.Objects.requireNonNull;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Product;
import java.util.concurrent.Callable;

/** Makes calls outside the simulation. Their errors become unchecked, so that no code can mistake one for an error of a simulated socket. */
final class Outside {
    private Outside() {
    }

    static <T> T get(Sim sim, Callable<T> call) {
        requireNonNull(sim, "sim is [null]: expected the Sim parameter of a @Simulation test");
        try {
            return sim.integration().call(call);
        } catch (RuntimeException e) {
            throw e;
        } catch (ServerException e) {
            throw new NativeServerException(String.valueOf(e.getMessage()), e);
        } catch (Exception e) {
            throw new NativeServerException("cannot run a native server: " + e
                    + ". Check the free space in java.io.tmpdir, and the limits on processes and open files", e);
        }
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
